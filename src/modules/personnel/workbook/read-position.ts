// Reads the cells with an official's kind of staff, position type and level, pay and status.
import {isNothing} from '#lib/tables'
import {readBaht} from '#thai'
import {civilServant, type PersonnelType, personnelTypes, readPersonnelType} from '../official/official.ts'
import {atWork, type OfficialStatus, officialStatuses, readOfficialStatus} from '../official/official-status.ts'
import {
  levelsOf,
  type PositionLevel,
  type PositionType,
  positionTypes,
  readPositionLevel,
  readPositionType,
  typeOfLevel,
} from '../position/position-level.ts'
import {bad, good, message, type ReadCell} from './read-cell.ts'
import {missing} from './read-person.ts'

export function readPersonnelTypeCell(text: string): ReadCell<PersonnelType> {
  const type = isNothing(text) ? civilServant : readPersonnelType(text)
  if (type) return good(type)
  return bad(message('personnelType.unknown', {value: text}), message('choices', {choices: personnelTypes.join(', ')}))
}

export function readStatusCell(text: string): ReadCell<OfficialStatus> {
  const status = isNothing(text) ? atWork : readOfficialStatus(text)
  if (status) return good(status)
  return bad(message('status.unknown', {value: text}), message('choices', {choices: officialStatuses.join(', ')}))
}

/** The position type of a civil servant; null if the cell is empty. */
export function readTypeCell(text: string): ReadCell<PositionType | null> {
  if (isNothing(text)) return good(null)
  const read = readPositionType(text)
  return read.ok ? good(read.type) : read
}

/** The level, null if the cell is empty. A level written as a code also gives the type. */
export function readLevelCell(
  text: string,
  type: PositionType | null,
): ReadCell<{level: PositionLevel; type: PositionType | null} | null> {
  if (isNothing(text)) return good(null)
  const read = readPositionLevel(text, type)
  return read.ok ? good({level: read.level, type: read.type}) : read
}

/** The problem of an empty type. The hint names the types that fit the level. */
export function unfilledType(level: PositionLevel | null) {
  const only = level === null ? null : typeOfLevel(level)
  const hint = only
    ? message('positionType.ofLevel', {level: level!, type: only})
    : message('choices', {choices: positionTypes.join(', ')})
  return bad(missing('positionType'), hint)
}

export function unfilledLevel(type: PositionType | null) {
  const choices = type === null ? positionTypes.flatMap((each) => levelsOf[each]) : levelsOf[type]
  return bad(missing('positionLevel'), message('choices', {choices: [...new Set(choices)].join(', ')}))
}

/** Pay in satang; null if there is none. */
export function readSalaryCell(text: string): ReadCell<number | null> {
  const read = readBaht(text)
  return read.ok ? good(read.satang) : bad(read.problem, message('salary.write'))
}
