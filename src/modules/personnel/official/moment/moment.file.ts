// Reconstructs a personnel file as of a past date. It includes only values that have a history, such as salary, or that
// never change, such as the birth date. Other values are known only for today.
import type {Day} from '#thai'
import {
  type AsOfAndKnownDates,
  isRowValidAsKnownOn,
  type PersonnelEntry,
  thaiEndOfDayTimestamp,
} from '../../entry/entry.ts'
import {getDisplayNameAsOf} from '../../entry/name-history.ts'
import type {OfficialHistoryRow, PostingColumns} from '../../tables.ts'
import type {OfficialHistoryRows} from '../official-file.store.ts'
import type {OfficialRow} from '../official-row.ts'

/** An official's values as of a past date. An empty unit or status means unknown. */
export type OfficialRecordAsOf = OfficialRow & {known: 'yes' | 'not-entered' | 'not-recorded'; asOf: Day}

const noPost: PostingColumns = {
  positionId: null,
  positionNumber: null,
  positionTitle: null,
  positionType: null,
  positionLevel: null,
  positionSince: null,
  unitId: '',
}

/** Filters an official's history to the rows that were on record on `knownOn` and had taken effect by `asOf`. */
const rowsAsOf = <Row extends OfficialHistoryRow>(rows: readonly Row[], {asOf, knownOn}: AsOfAndKnownDates): Row[] =>
  rows
    .filter((row) => isRowValidAsKnownOn(row, knownOn) && (row.validFrom === null || row.validFrom <= asOf))
    .map((row) => (row.supersededAt === null && row.pending === 0 ? row : {...row, supersededAt: null, pending: 0}))

export function filterOfficialHistoryAsOf(rows: OfficialHistoryRows, moment: AsOfAndKnownDates): OfficialHistoryRows {
  return {
    posting: rowsAsOf(rows.posting, moment),
    salary: rowsAsOf(rows.salary, moment),
    status: rowsAsOf(rows.status, moment),
  }
}

export function buildOfficialRecordAsOf(
  {row, rows, entries}: {row: OfficialRow; rows: OfficialHistoryRows; entries: readonly PersonnelEntry[]},
  moment: AsOfAndKnownDates,
  today: Day,
): OfficialRecordAsOf {
  const then = filterOfficialHistoryAsOf(rows, moment)
  const known = knownAt(row, moment)
  const isKnown = known === 'yes'
  const {positionNumber, positionTitle, positionType, positionLevel, positionSince, unitId} =
    (isKnown && then.posting[0]) || noPost
  const {title, firstName, surname} = getDisplayNameAsOf(
    entries.filter(({kind}) => kind === 'name'),
    moment,
    today,
    row,
  )
  const posted = {positionNumber, positionTitle, positionType, positionLevel, positionSince, unitId}
  return {
    ...row,
    ...(posted as Pick<OfficialRow, keyof PostingColumns>),
    personnelType: (then.posting[0]?.formerPersonnelType ?? row.personnelType) as OfficialRow['personnelType'],
    title,
    firstName,
    surname,
    salary: isKnown ? (then.salary[0]?.salary ?? null) : null,
    status: (isKnown ? (then.status[0]?.status ?? '') : '') as OfficialRow['status'],
    isElsewhere: then.status[0]?.isElsewhere ?? null,
    known,
    asOf: moment.asOf,
  }
}

function knownAt({createdAt, enteredOn}: OfficialRow, {asOf, knownOn}: AsOfAndKnownDates): OfficialRecordAsOf['known'] {
  if (knownOn !== null && createdAt >= thaiEndOfDayTimestamp(knownOn)) return 'not-recorded'
  return enteredOn > asOf ? 'not-entered' : 'yes'
}
