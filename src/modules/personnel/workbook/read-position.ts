// Reads the cells with an official's kind of staff, position type and level, pay and status.
import {isBlankOrDash} from '#lib/tables'
import {readBaht} from '#thai'
import {civilServant, type PersonnelType, personnelTypes, readPersonnelType} from '../official/official.ts'
import {atWorkStatus, type OfficialStatus, officialStatuses, readOfficialStatus} from '../official/official-status.ts'
import {
  inferPositionTypeFromLevel,
  levelsByPositionType,
  type PositionLevel,
  type PositionType,
  positionTypes,
  readPositionLevel,
  readPositionType,
} from '../position/position-level.ts'
import {buildWorkbookImportMessage, type CellParseResult, invalidCell, validCell} from './read-cell.ts'
import {missingCellMessage} from './read-person.ts'

export function readPersonnelTypeCell(text: string): CellParseResult<PersonnelType> {
  const type = isBlankOrDash(text) ? civilServant : readPersonnelType(text)
  if (type) return validCell(type)
  return invalidCell(
    buildWorkbookImportMessage('personnelType.unknown', {value: text}),
    buildWorkbookImportMessage('choices', {choices: personnelTypes.join(', ')}),
  )
}

export function readStatusCell(text: string): CellParseResult<OfficialStatus> {
  const status = isBlankOrDash(text) ? atWorkStatus : readOfficialStatus(text)
  if (status) return validCell(status)
  return invalidCell(
    buildWorkbookImportMessage('status.unknown', {value: text}),
    buildWorkbookImportMessage('choices', {choices: officialStatuses.join(', ')}),
  )
}

/** The position type of a civil servant; null if the cell is empty. */
export function readPositionTypeCell(text: string): CellParseResult<PositionType | null> {
  if (isBlankOrDash(text)) return validCell(null)
  const read = readPositionType(text)
  return read.ok ? validCell(read.type) : read
}

/**
 * Parses a position level, or gives null for an empty cell. A level may be written as a code that also identifies the
 * position type, so the result includes the type.
 */
export function readLevelCell(
  text: string,
  type: PositionType | null,
): CellParseResult<{level: PositionLevel; type: PositionType | null} | null> {
  if (isBlankOrDash(text)) return validCell(null)
  const read = readPositionLevel(text, type)
  return read.ok ? validCell({level: read.level, type: read.type}) : read
}

/**
 * Builds the error for an empty position type cell. If the row's position level exists in only one type, the hint names
 * that type. Otherwise the hint lists all types.
 */
export function missingPositionTypeError(level: PositionLevel | null) {
  const only = level === null ? null : inferPositionTypeFromLevel(level)
  const hint = only
    ? buildWorkbookImportMessage('positionType.ofLevel', {level: level!, type: only})
    : buildWorkbookImportMessage('choices', {choices: positionTypes.join(', ')})
  return invalidCell(missingCellMessage('positionType'), hint)
}

export function missingPositionLevelError(type: PositionType | null) {
  const choices =
    type === null ? positionTypes.flatMap((each) => levelsByPositionType[each]) : levelsByPositionType[type]
  return invalidCell(
    missingCellMessage('positionLevel'),
    buildWorkbookImportMessage('choices', {choices: [...new Set(choices)].join(', ')}),
  )
}

/** Pay in satang; null if there is none. */
export function readSalaryCell(text: string): CellParseResult<number | null> {
  const read = readBaht(text)
  return read.ok ? validCell(read.satang) : invalidCell(read.problem, buildWorkbookImportMessage('salary.write'))
}
