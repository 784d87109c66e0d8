import type {RecordedEvent} from '#core'
import type {OfficialHistoryRow} from '../tables.ts'
import type {OfficialHistoryKind, StatusRow} from './official-file.store.ts'
import {type OfficialRow, type OfficialValues, postingFields, readOfficialField} from './official-row.ts'
import {isNotAppointed, leftServiceStatus} from './official-status.ts'

/** The fields stored in each of an official's three histories: posting, salary and status. */
export const fieldsByOfficialHistoryKind = {
  posting: [...postingFields, 'positionSince'],
  salary: ['salary'],
  status: ['status'],
} as const satisfies Record<OfficialHistoryKind, readonly (keyof OfficialValues)[]>

export const officialHistoryKinds = Object.keys(fieldsByOfficialHistoryKind) as OfficialHistoryKind[]

/** The fields that the trail records, in the order of the file. */
export const loggedOfficialFields = [
  'title',
  'firstName',
  'surname',
  'sex',
  'birthDate',
  'enteredOn',
  'personnelType',
  'positionNumber',
  'positionTitle',
  'positionType',
  'positionLevel',
  'positionSince',
  'unitId',
  'salary',
  'education',
  'phone',
  'email',
  'status',
  'retiresOn',
  'onProbationSince',
  'probationEvaluations',
  'probationExtended',
  'probationExtendedAgain',
  'absentSince',
  'absenceExcused',
  'disciplinaryCaseOpenedOn',
  'noDisciplinaryCase',
] as const satisfies readonly (keyof OfficialRow)[]

const nameAndContactFields = ['title', 'firstName', 'surname', 'phone', 'email']

/** Whether an event corrects nothing but an official's name or contact details, on which no calculation depends. */
export const correctsOnlyNameOrContact = ({type, changedFields = []}: RecordedEvent): boolean =>
  type === 'personnel.official.corrected' &&
  changedFields.length > 0 &&
  changedFields.every((field) => nameAndContactFields.includes(field))

const flags = new Set(['probationExtended', 'probationExtendedAgain', 'absenceExcused', 'noDisciplinaryCase'])

/**
 * Returns one field of an official in the form that the audit trail stores. Yes/no columns are converted from 1 and 0
 * to true and false.
 */
export function toLoggedOfficialValue(
  field: (typeof loggedOfficialFields)[number],
  row: OfficialRow,
): string | number | boolean | null {
  const value = readOfficialField(row, field)
  return flags.has(field) && value !== null ? value === 1 : value
}

/** Returns the old and new values of an official's changed fields, for the audit event. */
export function diffOfficialFields(row: OfficialRow, next: OfficialRow) {
  const changed = loggedOfficialFields.filter(
    (field) => readOfficialField(row, field) !== readOfficialField(next, field),
  )
  const of = (one: OfficialRow): Record<string, unknown> =>
    Object.fromEntries(changed.map((field) => [field, toLoggedOfficialValue(field, one)]))
  return {before: of(row), after: of(next)}
}

export const isDepartureStatusRow = (row: StatusRow): boolean =>
  row.status === leftServiceStatus && row.supersededAt === null && !isNotAppointed(row)

/**
 * Lists the rows of an official's posting, salary or status history that can be withdrawn. These have taken effect and
 * are not superseded. The oldest is excluded, because the history must always keep one row. `rows` must be sorted
 * newest first.
 */
export const listWithdrawableDatedRows = (rows: readonly OfficialHistoryRow[]): OfficialHistoryRow[] =>
  rows.filter(({pending, supersededAt}) => pending === 0 && supersededAt === null).slice(0, -1)
