// Decides what a row of the workbook changes in the register. Reads and writes nothing itself.

import type {CellProblem, ImportRemark} from '#lib/tables'
import {
  buildNormalisedSearchText,
  fullName,
  isSameNormalisedText,
  isSamePhoneNumber,
  normaliseIdentifierNumber,
  toIdentifierComparisonKey,
} from '#thai'
import {civilServant} from '../official/official.ts'
import {type OfficialValues, pickOfficialValues} from '../official/official-row.ts'
import {isLevelOfPositionType, readPositionLevel} from '../position/position-level.ts'
import {listMissingPositionFieldProblems} from '../workbook/civil-position.ts'
import {personnelColumnHeading} from '../workbook/columns.ts'
import type {ParsedOfficial, ParsedOfficialRow} from '../workbook/reading.ts'
import type {FieldChange, OfficialValueField} from './import.ts'

/** An official's stored values, against which a row of the imported workbook is compared. */
type StoredOfficial = OfficialValues & {id: string; version: number}

type PlannedRowBase = {row: number; nationalId: string; warnings: ImportRemark[]}

export type ImportRowPlan<S = StoredOfficial> =
  | (PlannedRowBase & {outcome: 'created'; official: ParsedOfficial})
  | (PlannedRowBase & {outcome: 'changed'; stored: S; values: OfficialValues; changes: FieldChange[]})
  | (PlannedRowBase & {outcome: 'unchanged'; stored: S})
  | RejectedRow

export type RejectedRow = PlannedRowBase & {outcome: 'refused'; name: string; problems: CellProblem[]}

/**
 * Decides whether a workbook row creates an official, changes one, changes nothing or is rejected. `stored` is the
 * official with the row's national ID, or null. `officeOf` maps a unit's id to its office's id.
 */
export function planImportRow<S extends StoredOfficial>(
  read: ParsedOfficialRow,
  stored: S | null,
  officeOf: (unitId: string) => string | undefined,
): ImportRowPlan<S> {
  const {row, official} = read
  const newValues = stored ? mergeWithStored(read, pickOfficialValues(stored), officeOf) : official
  const planned = {
    row,
    nationalId: official.nationalId,
    warnings: [...ignoredCells(read, newValues), ...positionNumberWarnings(read, newValues)],
  }
  const problems = [...unfilledCells(read, stored, newValues), ...mismatchedLevel(read, newValues)]
  if (problems.length > 0) return {...planned, outcome: 'refused', name: formatImportedName(official), problems}
  if (!stored) return {...planned, outcome: 'created', official}
  const changes = diffValues(pickOfficialValues(stored), newValues)
  return changes.length === 0
    ? {...planned, outcome: 'unchanged', stored}
    : {...planned, outcome: 'changed', stored, values: newValues, changes}
}

export const formatImportedName = ({
  title,
  firstName,
  surname,
}: Pick<OfficialValues, 'title' | 'firstName' | 'surname'>): string => fullName({title, firstName, surname})

/**
 * Rejects a row whose national ID belongs to an official whom the importing user may not see. The message says only
 * that the ID is in use.
 */
export const rejectTakenNationalId = (read: ParsedOfficialRow): RejectedRow => rejectImportRow(read, 'taken')

/** Rejects a row for an official whom the importing user may see but not change, namely the user's own record. */
export const rejectOwnRecordChange = (read: ParsedOfficialRow): RejectedRow => rejectImportRow(read, 'notYours')

export const rejectImportRow = (
  {row, official}: Pick<ParsedOfficialRow, 'row' | 'official'>,
  why: 'taken' | 'notYours' | 'former',
): RejectedRow => ({
  outcome: 'refused',
  row,
  nationalId: official.nationalId,
  name: formatImportedName(official),
  warnings: [],
  problems: [
    {
      row,
      column: personnelColumnHeading('nationalId'),
      value: official.nationalId,
      problem: {key: `import.refused.${why}`},
      hint: {key: `import.refused.${why}Hint`},
    },
  ],
})

const isSameText = (one: string, other: string) => buildNormalisedSearchText(one) === buildNormalisedSearchText(other)

const comparisons: Partial<Record<OfficialValueField, (stored: string, written: string) => boolean>> = {
  positionNumber: (one, other) => toIdentifierComparisonKey(one) === toIdentifierComparisonKey(other),
  positionTitle: isSameText,
  education: isSameText,
  phone: isSamePhoneNumber,
}

/**
 * Whether a field has the same value in the register and the workbook, ignoring formatting. A stored position title may
 * have the level appended.
 */
function isSame(field: OfficialValueField, stored: OfficialValues, official: ParsedOfficial): boolean {
  const one = stored[field]
  const other = official[field]
  if (one === other || typeof one !== 'string' || typeof other !== 'string') return one === other
  if (field === 'positionTitle' && isSameText(one, other + (official.positionLevel ?? stored.positionLevel)))
    return true
  return (comparisons[field] ?? isSameNormalisedText)(one, other)
}

/**
 * Warns if a position number matches the stored number but is written differently, because `0011` and `11` may be
 * different positions.
 */
function positionNumberWarnings(
  {row, official: {positionNumber: number}}: ParsedOfficialRow,
  {positionNumber: stored}: OfficialValues,
): ImportRemark[] {
  if (number === stored || number === null || stored === null || number === normaliseIdentifierNumber(stored)) return []
  const problem = {key: 'workbook.positionNumber.otherWriting', values: {number, stored}}
  return [{row, column: personnelColumnHeading('positionNumber'), problem}]
}

/**
 * Merges a workbook row into an official's stored values. Fields without a column in the workbook keep their stored
 * value.
 */
function mergeWithStored(
  {official, present, groupOpen}: ParsedOfficialRow,
  stored: OfficialValues,
  officeOf: (unitId: string) => string | undefined,
): OfficialValues {
  const newValues: Record<string, unknown> = pickOfficialValues(stored)
  for (const field of present)
    if (field !== 'nationalId' && !isSame(field, stored, official)) newValues[field] = official[field]
  if (groupOpen && officeOf(stored.unitId) === official.unitId) newValues.unitId = stored.unitId
  if (newValues.personnelType !== civilServant) newValues.positionType = newValues.positionLevel = null
  return newValues as OfficialValues
}

/**
 * Reports empty cells that are required for a civil servant. Only the workbook's columns are checked, unless this row
 * makes the person a civil servant.
 */
function unfilledCells(
  read: ParsedOfficialRow,
  stored: OfficialValues | null,
  newValues: OfficialValues,
): CellProblem[] {
  if (read.unfilled.length === 0 || newValues.personnelType !== civilServant) return []
  const isOne = stored?.personnelType === civilServant
  const unfilled = read.unfilled.filter(
    (field) => newValues[field as OfficialValueField] === null && (!isOne || read.present.includes(field)),
  )
  return listMissingPositionFieldProblems({...read, unfilled})
}

/**
 * Reports a position level that does not belong to the position type, which can happen when one comes from the workbook
 * and the other from the register.
 */
function mismatchedLevel(
  {row, present}: ParsedOfficialRow,
  {positionType, positionLevel}: OfficialValues,
): CellProblem[] {
  if (positionType === null || positionLevel === null || isLevelOfPositionType(positionLevel, positionType)) return []
  const read = readPositionLevel(positionLevel, positionType)
  if (read.ok) return []
  const isLevel = present.includes('positionLevel')
  const column = personnelColumnHeading(isLevel ? 'positionLevel' : 'positionType')
  return [{row, column, value: isLevel ? positionLevel : positionType, problem: read.problem, hint: read.hint}]
}

/**
 * Warns that the position type and level are ignored, when the register says that the official is not a civil servant
 * and the workbook gives no staff category.
 */
function ignoredCells({row, official, present}: ParsedOfficialRow, {personnelType}: OfficialValues): ImportRemark[] {
  if (personnelType === civilServant || present.includes('personnelType')) return []
  return (['positionType', 'positionLevel'] as const)
    .filter((field) => official[field] !== null)
    .map((field) => ({
      row,
      column: personnelColumnHeading(field),
      problem: {key: 'workbook.position.ignored', values: {column: personnelColumnHeading(field), type: personnelType}},
    }))
}

const comparedFields = [
  'title',
  'firstName',
  'surname',
  'birthDate',
  'enteredOn',
  'personnelType',
  'positionNumber',
  'positionTitle',
  'positionType',
  'positionLevel',
  'unitId',
  'salary',
  'positionSince',
  'education',
  'phone',
  'email',
  'status',
] as const satisfies readonly OfficialValueField[]

function diffValues(stored: OfficialValues, newValues: OfficialValues): FieldChange[] {
  const changes: FieldChange[] = []
  for (const field of comparedFields)
    if (stored[field] !== newValues[field]) changes.push({field, before: stored[field], after: newValues[field]})
  return changes
}
