// Bulk reads, inserts and updates of officials and their dated rows.

import {
  awaitPipelinedStatements,
  inBatches,
  insertMany,
  lockRow,
  maxBatchRows,
  type Reader,
  readInBatches,
  type Writer,
} from '#core'
import {type Keys, newId, pluckIds} from '#lib'
import {type Day, fullName} from '#thai'
import {createPositionResolver} from '../position/position-link.store.ts'
import {needsPositionLookup} from '../position/position-link.ts'
import type {OfficialHistoryRow, PostingColumns} from '../tables.ts'
import {loadDatedRowsInForce} from './moment/moment.store.ts'
import {
  type OfficialHistoryKind,
  type OfficialHistoryRows,
  officialHistoryTables,
  saveFormerCategories,
  supersedeDatedRows,
} from './official-file.store.ts'
import {
  nationalIdIndex,
  type OfficialRow,
  type OfficialValues,
  postingFields,
  recalculateOfficialColumns,
  toOfficialColumns,
  toPostingColumns,
} from './official-row.ts'
import {
  leftServiceStatus,
  resolveOfficialStatus,
  servingElsewhereStatus,
  toStoredOfficialStatus,
} from './official-status.ts'
import {insertOfficialRows, updateOfficialRows} from './official-write.store.ts'

/** Loads officials by the blind indexes of their national IDs. `lock` locks their rows for the transaction. */
export async function loadOfficialsByBlindIndex(
  db: Reader,
  indexes: string[],
  lock = false,
): Promise<Map<string, OfficialRow>> {
  const rows = await readInBatches(indexes, (batch) => {
    const query = db.selectFrom('official').selectAll().where('nationalIdIndex', 'in', batch)
    return lock ? lockRow(db, query) : query
  })
  return new Map(rows.map((row) => [row.nationalIdIndex, row as OfficialRow]))
}

/** The officials with these ids, locked for the transaction. */
export async function lockOfficials(db: Writer, ids: string[]): Promise<Map<string, OfficialRow>> {
  const rows = await readInBatches(ids, (batch) =>
    lockRow(db, db.selectFrom('official').selectAll().where('id', 'in', batch)),
  )
  return new Map(rows.map((row) => [row.id, row as OfficialRow]))
}

/** Loads the dated rows of officials that are not superseded, and returns a lookup that gives them latest first. */
export async function loadDatedRowsOfOfficials(
  db: Reader,
  ids: string[],
): Promise<(id: string) => OfficialHistoryRows> {
  async function load(kind: OfficialHistoryKind) {
    const rows = await readInBatches(ids, (batch) =>
      db
        .selectFrom(officialHistoryTables[kind])
        .selectAll()
        .where('officialId', 'in', batch)
        .where('supersededAt', 'is', null)
        .orderBy('validFrom', 'desc')
        .orderBy('id', 'desc'),
    )
    return Map.groupBy(rows, ({officialId}) => officialId)
  }
  const posting = await load('posting')
  const salary = await load('salary')
  const status = await load('status')
  return (id) =>
    ({
      posting: posting.get(id) ?? [],
      salary: salary.get(id) ?? [],
      status: status.get(id) ?? [],
    }) as OfficialHistoryRows
}

type Times = {now: string; today: Day}

/**
 * Inserts officials with their initial posting, salary and status rows, and links them to their numbered positions. A
 * row has a start date only if that date is known.
 */
export async function insertOfficials(db: Writer, officials: OfficialRow[], times: Times): Promise<void> {
  const postNamed = await createPositionResolver(db, officials)
  const rows = officials.map((row) => ({...row, positionId: postNamed(row)}))
  await inBatches(rows, (batch) => insertBatch(db, batch, times), maxBatchRows)
}

const insertBatch = (db: Writer, rows: OfficialRow[], times: Times): Promise<void> =>
  awaitPipelinedStatements([insertOfficialRows(db, rows), ...insertFirstDatedRows(db, rows, times)])

/** Starts the posting, salary and status histories of officials from their current values. */
export const insertFirstDatedRows = (db: Writer, rows: readonly OfficialRow[], times: Times) => [
  insertMany(
    db,
    'officialPosting',
    rows.map((row) => ({
      ...newDatedRow(row.id, postingStartDate(row, times), times),
      ...toPostingColumns(row, row.positionId),
    })),
  ),
  insertMany(
    db,
    'officialSalary',
    rows.map((row) => ({...newDatedRow(row.id, null, times), salary: row.salary})),
  ),
  insertMany(
    db,
    'officialStatus',
    rows.map((row) => ({...newDatedRow(row.id, null, times), ...toStoredOfficialStatus(resolveOfficialStatus(row))})),
  ),
]

/** The day on which the official's posting began; null if that day is unknown or still to come. */
const postingStartDate = ({positionSince}: OfficialValues, {today}: Times): Day | null =>
  positionSince !== null && positionSince <= today ? positionSince : null

const newDatedRow = (officialId: string, validFrom: Day | null, {now}: Times): OfficialHistoryRow => ({
  id: newId(),
  officialId,
  validFrom,
  pending: 0,
  recordedAt: now,
  supersededAt: null,
})

/** An official's current row and new values. Without `positionId`, the position is looked up by its number. */
export type OfficialChange = {row: OfficialRow; values: OfficialValues; positionId?: string | null}

/**
 * When new values took effect. A change applies from `since`, which is not in the future. A correction replaces values
 * that were never true. `correctsNames` makes only the names corrections.
 */
export type ChangeTiming = {manner: 'change'; since: Day; correctsNames?: boolean} | {manner: 'correction'}

/**
 * Updates several officials and their history. The caller must have locked their rows.
 * @returns the updated rows
 */
export async function changeOfficials(
  db: Writer,
  changes: OfficialChange[],
  times: Times,
  timing: ChangeTiming = {manner: 'change', since: times.today},
): Promise<OfficialRow[]> {
  const named = ({row, values}: OfficialChange) => ({...values, positionId: row.positionId})
  const isAnew = ({row, values}: OfficialChange) => needsPositionLookup(row, values)
  const postNamed = await createPositionResolver(db, changes.filter(isAnew).map(named))
  const postOf = (change: OfficialChange): string | null => {
    if (change.positionId !== undefined) return change.positionId
    return isAnew(change) ? postNamed(named(change)) : change.row.positionId
  }
  const changed = changes.map((change) => {
    const derived = recalculateOfficialColumns(change.row, change.values)
    const values = {...change.row, ...toOfficialColumns(change.values), ...derived, positionId: postOf(change)}
    return {row: change.row, next: {...values, changedAt: times.now, version: change.row.version + 1}}
  })
  await updateOfficialRows(db, changed)
  await changePostings(db, changes, postOf, times, timing)
  const paid = changes.filter(({row, values}) => row.salary !== values.salary)
  const salaries = await startDatedRows(db, 'salary', paid, times, () => timing)
  await insertMany(
    db,
    'officialSalary',
    salaries.map(({dated, values}) => ({...dated, salary: values.salary})),
  )
  const stated = changes.filter(({row, values}) => resolveOfficialStatus(row) !== resolveOfficialStatus(values))
  // A change from 'left service' to 'serving elsewhere' only explains the departure, so it keeps the departure's date.
  const statuses = await startDatedRows(db, 'status', stated, times, ({row, values}) =>
    row.status === leftServiceStatus && resolveOfficialStatus(values) === servingElsewhereStatus
      ? {manner: 'correction'}
      : timing,
  )
  await insertMany(
    db,
    'officialStatus',
    statuses.map(({dated, values}) => ({...dated, ...toStoredOfficialStatus(resolveOfficialStatus(values))})),
  )
  return changed.map(({next}) => next)
}

/**
 * Returns the start date of a row that follows or corrects `latest`. A change starts no earlier than the latest row or
 * the first appointment, so that the history stays in date order.
 */
function findStartDate(timing: ChangeTiming, latest: Day | null, enteredOn: Day, today: Day): Day | null {
  if (timing.manner === 'correction') return latest
  return [timing.since, latest ?? '', enteredOn < today ? enteredOn : today].sort().at(-1) ?? null
}

/** Dates the new salary or status row of each official, and supersedes the row that has the same start date. */
async function startDatedRows(
  db: Writer,
  kind: 'salary' | 'status',
  changes: OfficialChange[],
  times: Times,
  timingOf: (change: OfficialChange) => ChangeTiming,
) {
  const ids = changes.map(({row}) => row.id)
  const inForce = await loadDatedRowsInForce(db, officialHistoryTables[kind], ids, times.today)
  const superseded: string[] = []
  const added = changes.map((change) => {
    const {row, values} = change
    const latest = inForce.get(row.id) as OfficialHistoryRow | undefined
    const from = findStartDate(timingOf(change), latest?.validFrom ?? null, values.enteredOn, times.today)
    if (latest?.validFrom === from && latest.pending !== 1) superseded.push(latest.id)
    return {dated: newDatedRow(row.id, from, times), values}
  })
  await supersedeDatedRows(db, kind, superseded, times.now)
  return added
}

/**
 * Writes changed postings. A new `positionSince` dates the posting, but only a correction may move the posting back
 * over earlier ones. Values that only fill empty fields complete the latest posting.
 */
async function changePostings(
  db: Writer,
  changes: OfficialChange[],
  postOf: (change: OfficialChange) => string | null,
  times: Times,
  timing: ChangeTiming,
): Promise<void> {
  const isChange = timing.manner === 'change'
  const listChangedFields = ({row, values}: OfficialChange) =>
    [...postingFields, ...(isChange ? (['personnelType'] as const) : [])].filter(
      (field) => row[field] !== values[field],
    )
  const affected = changes.filter(
    (change) =>
      listChangedFields(change).length > 0 ||
      postOf(change) !== change.row.positionId ||
      change.row.positionSince !== change.values.positionSince,
  )
  if (affected.length === 0) return
  const inForce = await loadStartedPostingsByOfficial(
    db,
    affected.map(({row}) => row.id),
  )
  const superseded: string[] = []
  const added: (OfficialHistoryRow & PostingColumns)[] = []
  for (const change of affected) {
    const {row, values} = change
    const known = inForce.get(row.id) ?? []
    const moves = isChange && listChangedFields(change).some((field) => row[field] !== null)
    const stated = values.positionSince === row.positionSince ? null : postingStartDate(values, times)
    const preceding = known[moves ? 0 : 1]
    const from =
      stated !== null && (!isChange || stated > (preceding?.validFrom ?? ''))
        ? stated
        : findStartDate(
            moves ? timing : {manner: 'correction'},
            known[0]?.validFrom ?? null,
            values.enteredOn,
            times.today,
          )
    const replaced = known.filter(
      ({validFrom}, at) => (!moves && at === 0) || (validFrom !== null && from !== null && validFrom >= from),
    )
    superseded.push(...pluckIds(replaced))
    if (moves && from && values.personnelType !== row.personnelType) await saveFormerCategories(db, [row], from)
    added.push({...newDatedRow(row.id, from, times), ...toPostingColumns(values, postOf(change))})
  }
  await supersedeDatedRows(db, 'posting', superseded, times.now)
  await insertMany(db, 'officialPosting', added)
}

/** The valid postings by official, latest first. Those that begin in the future are left out. */
export async function loadStartedPostingsByOfficial(db: Reader, ids: string[]) {
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('officialPosting')
      .select(['id', 'officialId', 'validFrom', 'positionId'])
      .where('officialId', 'in', batch)
      .where('supersededAt', 'is', null)
      .where('pending', '<>', 1)
      .orderBy('validFrom', 'desc')
      .orderBy('id', 'desc'),
  )
  return Map.groupBy(rows, ({officialId}) => officialId)
}

/** Finds the id and full name of the official with this national ID, or returns null. */
export async function findOfficialByNationalId(
  db: Reader,
  keys: Keys,
  nationalId: string,
): Promise<{id: string; name: string} | null> {
  const [found] = (await loadOfficialsByBlindIndex(db, [nationalIdIndex(keys, nationalId)])).values()
  return found ? {id: found.id, name: fullName(found)} : null
}
