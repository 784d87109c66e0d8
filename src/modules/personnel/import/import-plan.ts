// Decides what a row of the workbook changes in the register. Reads and writes nothing itself.

import type {CellProblem, Remark} from '#lib/tables'
import {fullName, numberKey, plainNumber, samePhone, sameText, searchText} from '#thai'
import {civilServant} from '../official/official.ts'
import {type OfficialValues, valuesOf} from '../official/official-row.ts'
import {levelBelongsTo, readPositionLevel} from '../position/position-level.ts'
import {unfilledProblem} from '../workbook/civil-position.ts'
import {headingOf} from '../workbook/columns.ts'
import type {OfficialRead, RowRead} from '../workbook/reading.ts'
import type {FieldChange, ValueField} from './import.ts'

/** The values of an official that are compared with a row. */
type Stored = OfficialValues & {id: string; version: number}

type Planned = {row: number; nationalId: string; warnings: Remark[]}

export type PlannedRow<S = Stored> =
  | (Planned & {outcome: 'created'; official: OfficialRead})
  | (Planned & {outcome: 'changed'; stored: S; values: OfficialValues; changes: FieldChange[]})
  | (Planned & {outcome: 'unchanged'; stored: S})
  | Refused

type Refused = Planned & {outcome: 'refused'; name: string; problems: CellProblem[]}

/**
 * Decides whether a workbook row creates an official, changes one, changes nothing or is rejected. `stored` is the
 * official with the row's national ID, or null. `officeOf` maps a unit's id to its office's id.
 */
export function planRow<S extends Stored>(
  read: RowRead,
  stored: S | null,
  officeOf: (unitId: string) => string | undefined,
): PlannedRow<S> {
  const {row, official} = read
  const wanted = stored ? overStored(read, valuesOf(stored), officeOf) : official
  const planned = {
    row,
    nationalId: official.nationalId,
    warnings: [...ignoredCells(read, wanted), ...otherNumber(read, wanted)],
  }
  const problems = [...unfilledCells(read, stored, wanted), ...mismatchedLevel(read, wanted)]
  if (problems.length > 0) return {...planned, outcome: 'refused', name: nameOf(official), problems}
  if (!stored) return {...planned, outcome: 'created', official}
  const changes = changesTo(valuesOf(stored), wanted)
  return changes.length === 0
    ? {...planned, outcome: 'unchanged', stored}
    : {...planned, outcome: 'changed', stored, values: wanted, changes}
}

export const nameOf = ({title, firstName, surname}: Pick<OfficialValues, 'title' | 'firstName' | 'surname'>): string =>
  fullName({title, firstName, surname})

/**
 * Rejects a row whose national ID belongs to an official whom the importing user may not see. The message says only
 * that the ID is in use.
 */
export const refuseTaken = (read: RowRead): Refused => refuse(read, 'taken')

/** Rejects a row for an official whom the importing user may see but not change, namely the user's own record. */
export const refuseChange = (read: RowRead): Refused => refuse(read, 'notYours')

export const refuse = (
  {row, official}: Pick<RowRead, 'row' | 'official'>,
  why: 'taken' | 'notYours' | 'former',
): Refused => ({
  outcome: 'refused',
  row,
  nationalId: official.nationalId,
  name: nameOf(official),
  warnings: [],
  problems: [
    {
      row,
      column: headingOf('nationalId'),
      value: official.nationalId,
      problem: {key: `import.refused.${why}`},
      hint: {key: `import.refused.${why}Hint`},
    },
  ],
})

const isSameText = (one: string, other: string) => searchText(one) === searchText(other)

const comparisons: Partial<Record<ValueField, (stored: string, written: string) => boolean>> = {
  positionNumber: (one, other) => numberKey(one) === numberKey(other),
  positionTitle: isSameText,
  education: isSameText,
  phone: samePhone,
}

/**
 * Whether a field has the same value in the register and the workbook, ignoring formatting. A stored position title may
 * have the level appended.
 */
function isSame(field: ValueField, stored: OfficialValues, official: OfficialRead): boolean {
  const one = stored[field]
  const other = official[field]
  if (one === other || typeof one !== 'string' || typeof other !== 'string') return one === other
  if (field === 'positionTitle' && isSameText(one, other + official.positionLevel)) return true
  return (comparisons[field] ?? sameText)(one, other)
}

/**
 * Warns if a position number matches the stored number but is written differently, because `0011` and `11` may be
 * different positions.
 */
function otherNumber(
  {row, official: {positionNumber: number}}: RowRead,
  {positionNumber: stored}: OfficialValues,
): Remark[] {
  if (number === stored || number === null || stored === null || number === plainNumber(stored)) return []
  const problem = {key: 'workbook.positionNumber.otherWriting', values: {number, stored}}
  return [{row, column: headingOf('positionNumber'), problem}]
}

/**
 * Merges a workbook row into an official's stored values. Fields without a column in the workbook keep their stored
 * value.
 */
function overStored(
  {official, present, groupOpen}: RowRead,
  stored: OfficialValues,
  officeOf: (unitId: string) => string | undefined,
): OfficialValues {
  const wanted: Record<string, unknown> = valuesOf(stored)
  for (const field of present)
    if (field !== 'nationalId' && !isSame(field, stored, official)) wanted[field] = official[field]
  if (groupOpen && officeOf(stored.unitId) === official.unitId) wanted.unitId = stored.unitId
  if (wanted.personnelType !== civilServant) wanted.positionType = wanted.positionLevel = null
  return wanted as OfficialValues
}

/**
 * Reports empty cells that are required for a civil servant. Only the workbook's columns are checked, unless this row
 * makes the person a civil servant.
 */
function unfilledCells(read: RowRead, stored: OfficialValues | null, wanted: OfficialValues): CellProblem[] {
  if (read.unfilled.length === 0 || wanted.personnelType !== civilServant) return []
  const isOne = stored?.personnelType === civilServant
  const unfilled = read.unfilled.filter(
    (field) => wanted[field as ValueField] === null && (!isOne || read.present.includes(field)),
  )
  return unfilledProblem({...read, unfilled})
}

/**
 * Reports a position level that does not belong to the position type, which can happen when one comes from the workbook
 * and the other from the register.
 */
function mismatchedLevel({row, present}: RowRead, {positionType, positionLevel}: OfficialValues): CellProblem[] {
  if (positionType === null || positionLevel === null || levelBelongsTo(positionLevel, positionType)) return []
  const read = readPositionLevel(positionLevel, positionType)
  if (read.ok) return []
  const isLevel = present.includes('positionLevel')
  const column = headingOf(isLevel ? 'positionLevel' : 'positionType')
  return [{row, column, value: isLevel ? positionLevel : positionType, problem: read.problem, hint: read.hint}]
}

/**
 * Warns that the position type and level are ignored, when the register says that the official is not a civil servant
 * and the workbook gives no staff category.
 */
function ignoredCells({row, official, present}: RowRead, {personnelType}: OfficialValues): Remark[] {
  if (personnelType === civilServant || present.includes('personnelType')) return []
  return (['positionType', 'positionLevel'] as const)
    .filter((field) => official[field] !== null)
    .map((field) => ({
      row,
      column: headingOf(field),
      problem: {key: 'workbook.position.ignored', values: {column: headingOf(field), type: personnelType}},
    }))
}

const compared = [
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
] as const satisfies readonly ValueField[]

function changesTo(stored: OfficialValues, wanted: OfficialValues): FieldChange[] {
  const changes: FieldChange[] = []
  for (const field of compared)
    if (stored[field] !== wanted[field]) changes.push({field, before: stored[field], after: wanted[field]})
  return changes
}
