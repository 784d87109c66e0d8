// Parses an imported official's staff category and position number, title, type and level. The five cells are validated
// together. A civil servant needs all of them, while other staff have no position type or level.

import {type CellProblem, isBlankOrDash} from '#lib/tables'
import {normaliseIdentifierNumber} from '#thai'
import {civilServant, type PersonnelType} from '../official/official.ts'
import {inferPositionTypeFromLevel, type PositionLevel, type PositionType} from '../position/position-level.ts'
import {personnelColumnHeading} from './columns.ts'
import {buildWorkbookImportMessage, invalidCell, readOptionalText} from './read-cell.ts'
import {missingCellMessage} from './read-person.ts'
import {
  missingPositionLevelError,
  missingPositionTypeError,
  readLevelCell,
  readPersonnelTypeCell,
  readPositionTypeCell,
} from './read-position.ts'
import type {ParsedOfficialRow} from './reading.ts'
import type {OfficialFieldReader} from './row-cells.ts'

const civilFields = ['positionNumber', 'positionTitle', 'positionType', 'positionLevel'] as const
type CivilField = (typeof civilFields)[number]

/** The parsed position fields of a row. Undefined means that the cell was rejected, and null that it was empty. */
type PositionRead = {
  personnelType: PersonnelType | undefined
  positionNumber: string | null | undefined
  positionTitle: string | null | undefined
  positionType: PositionType | null | undefined
  positionLevel: PositionLevel | null | undefined
}

type CivilPosition = {
  fields: PositionRead
  unfilled: CivilField[]
  /** Whether the type was taken from the level, because the file has no column for it. */
  typeFromLevel: boolean
}

/**
 * Reads an official's position from a workbook row. An empty position cell is an error only if the workbook explicitly
 * says that the person is a civil servant.
 */
export function readCivilServantPosition(row: OfficialFieldReader): CivilPosition {
  const {cell, take, has} = row
  const personnelType = take('personnelType', readPersonnelTypeCell(cell('personnelType')))
  const positionNumber = take('positionNumber', readOptionalText(normaliseIdentifierNumber(cell('positionNumber'))))
  const positionTitle = take('positionTitle', readOptionalText(cell('positionTitle')))
  const known = {personnelType, positionNumber, positionTitle}
  if (personnelType !== undefined && personnelType !== civilServant) {
    warnIgnored(row, personnelType)
    return {fields: {...known, positionType: null, positionLevel: null}, unfilled: [], typeFromLevel: false}
  }
  const written = take('positionType', readPositionTypeCell(cell('positionType')))
  const level = take('positionLevel', readLevelCell(cell('positionLevel'), written ?? null))
  const positionLevel = level === null ? null : level?.level
  const coded =
    level?.type ?? (has('positionType') || !positionLevel ? null : inferPositionTypeFromLevel(positionLevel))
  const fields = {...known, positionType: written === null ? coded : written, positionLevel}
  const unfilled = personnelType === undefined ? [] : refuseUnfilled(row, fields)
  return {fields, unfilled, typeFromLevel: coded !== null && !has('positionType')}
}

function warnIgnored({cell, warn}: OfficialFieldReader, type: PersonnelType): void {
  for (const field of ['positionType', 'positionLevel'] as const) {
    if (isBlankOrDash(cell(field))) continue
    warn(field, buildWorkbookImportMessage('position.ignored', {column: personnelColumnHeading(field), type}))
  }
}

/**
 * Rejects a civil servant's empty position cells, but only in columns that the workbook has. Fields without a column
 * are checked later against the official's stored values.
 */
function refuseUnfilled({take, has}: OfficialFieldReader, fields: PositionRead): CivilField[] {
  const empty = civilFields.filter((field) => fields[field] === null)
  const isCertain = has('personnelType')
  return empty.filter((field) => {
    if (!isCertain || !has(field)) return true
    take(field, whyUnfilled(field, fields.positionType ?? null, fields.positionLevel ?? null))
    return false
  })
}

function whyUnfilled(field: CivilField, type: PositionType | null, level: PositionLevel | null) {
  if (field === 'positionType') return missingPositionTypeError(level)
  if (field === 'positionLevel') return missingPositionLevelError(type)
  return invalidCell(missingCellMessage(field), buildWorkbookImportMessage(`${field}.write`))
}

/**
 * Builds the problems for a row's missing position fields. Use it once the official is known to be a civil servant with
 * no stored values for them.
 */
export function listMissingPositionFieldProblems({row, official, unfilled}: ParsedOfficialRow): CellProblem[] {
  return civilFields
    .filter((field) => unfilled.includes(field))
    .map((field) => {
      const {problem, hint} = whyUnfilled(field, official.positionType, official.positionLevel)
      return {row, column: personnelColumnHeading(field), value: '', problem, hint}
    })
}
