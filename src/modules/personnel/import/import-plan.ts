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
 * Compares a row with the official who has its national id; null if there is none. `officeOf` returns the office of a
 * unit, both by id.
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

/** The national id belongs to somebody whom the importer may not see. He is told only that the id is taken. */
export const refuseTaken = (read: RowRead): Refused => refuse(read, 'taken')

/** The importer sees this official but may not change him, because it is himself. */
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

/** The same value in another writing is no change. A title may have been stored with its level. */
function isSame(field: ValueField, stored: OfficialValues, official: OfficialRead): boolean {
  const one = stored[field]
  const other = official[field]
  if (one === other || typeof one !== 'string' || typeof other !== 'string') return one === other
  if (field === 'positionTitle' && isSameText(one, other + official.positionLevel)) return true
  return (comparisons[field] ?? sameText)(one, other)
}

/** `0011` may be another post than `11`. */
function otherNumber(
  {row, official: {positionNumber: number}}: RowRead,
  {positionNumber: stored}: OfficialValues,
): Remark[] {
  if (number === stored || number === null || stored === null || number === plainNumber(stored)) return []
  const problem = {key: 'workbook.positionNumber.otherWriting', values: {number, stored}}
  return [{row, column: headingOf('positionNumber'), problem}]
}

/** The new values of the official. Columns that the file does not have leave what is stored. */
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
 * The empty cells that a civil servant must have: in the columns of the file, or in all columns if he is only now
 * becoming a civil servant.
 */
function unfilledCells(read: RowRead, stored: OfficialValues | null, wanted: OfficialValues): CellProblem[] {
  if (read.unfilled.length === 0 || wanted.personnelType !== civilServant) return []
  const isOne = stored?.personnelType === civilServant
  const unfilled = read.unfilled.filter(
    (field) => wanted[field as ValueField] === null && (!isOne || read.present.includes(field)),
  )
  return unfilledProblem({...read, unfilled})
}

/** The file gives only the type or only the level, and it does not fit the other one in the register. */
function mismatchedLevel({row, present}: RowRead, {positionType, positionLevel}: OfficialValues): CellProblem[] {
  if (positionType === null || positionLevel === null || levelBelongsTo(positionLevel, positionType)) return []
  const read = readPositionLevel(positionLevel, positionType)
  if (read.ok) return []
  const isLevel = present.includes('positionLevel')
  const column = headingOf(isLevel ? 'positionLevel' : 'positionType')
  return [{row, column, value: isLevel ? positionLevel : positionType, problem: read.problem, hint: read.hint}]
}

/**
 * The cells that are ignored, because the register says that the official is no civil servant and the file does not
 * say what he is.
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
