import {sql} from 'kysely'
import {cachedQuery, inBatches, insertMany, type Reader, type Tx, upsert, type Writer} from '#core'
import {newId, readJson} from '#lib'
import type {Day} from '#thai'
import type {ResultRecordFilter} from './result-list.store.ts'

const stateRowName = 'all'

/**
 * The state of the last complete check: the rule fingerprints that it used, and when it ran. The dates are null before
 * the first check. `firstOn` is the first date ever checked, from which past results are known.
 */
export type CheckState = {
  law: Record<string, string>
  asOf: Day | null
  firstOn: Day | null
  checkedAt: string | null
  subjects: number
  forecastOn: Day | null
  forecastUntil: Day | null
}

const initialCheckState: CheckState = {
  law: {},
  asOf: null,
  firstOn: null,
  checkedAt: null,
  subjects: 0,
  forecastOn: null,
  forecastUntil: null,
}

const stateRows = cachedQuery((db) => db.selectFrom('checkState').selectAll().where('name', '=', stateRowName))

export async function loadCheckState(db: Reader): Promise<CheckState> {
  const [row] = await stateRows(db, {})
  if (!row) return initialCheckState
  const {name: _, turn: __, law, ...state} = row
  return {law: readJson<CheckState['law']>(law), ...state}
}

export async function saveCheckState(db: Writer, {law, ...state}: Partial<CheckState>): Promise<void> {
  await db
    .updateTable('checkState')
    .set({...state, ...(law && {law: JSON.stringify(law)})})
    .where('name', '=', stateRowName)
    .execute()
}

/** Locks the state row to serialise checks, so that none overwrites a newer result using facts that it read earlier. */
export const acquireCheckLock = (db: Writer) =>
  db
    .updateTable('checkState')
    .set((state) => ({turn: state('turn', '+', 1)}))
    .where('name', '=', stateRowName)
    .execute()

/** Creates the state row that checks lock, unless it exists. */
export async function ensureCheckStateRow(db: Writer): Promise<void> {
  const {law, ...state} = initialCheckState
  await upsert(db, 'checkState', {name: stateRowName, ...state, law: JSON.stringify(law), turn: 0}, ['name'], {
    name: stateRowName,
  }).execute()
}

/** Marks records as needing a recheck. A null `subjectId` marks all records of the subject. */
export async function markForRecheck({db, now, actor}: Tx, marks: {subject: string; subjectId: string | null}[]) {
  const rows = marks.map((mark) => ({id: newId(), ...mark, markedAt: now, markedBy: actor.accountId}))
  await insertMany(db, 'checkPending', rows)
}

export const listRecordsMarkedForRecheck = (db: Reader) =>
  db.selectFrom('checkPending').select(['id', 'subject', 'subjectId']).execute()

const firstMark = cachedQuery((db) => db.selectFrom('checkPending').select(sql.lit(1).as('found')).limit(sql.lit(1)))

/** Returns whether any of these records is queued to be checked again against the compliance rules. */
export async function hasPendingRecheck(db: Reader, records: readonly ResultRecordFilter[]): Promise<boolean> {
  const marks = await firstMark(db, {})
  if (marks.length === 0) return false
  for (const {known, ids} of records) {
    const found = await db
      .selectFrom('checkPending')
      .select('id')
      .where('subject', 'in', known.subjects)
      .where((mark) =>
        mark.or([
          mark('subjectId', 'is', null),
          mark('subjectId', typeof ids === 'string' ? '=' : 'in', ids as string),
        ]),
      )
      .limit(sql.lit(1))
      .executeTakeFirst()
    if (found) return true
  }
  return false
}

/** Deletes the recheck marks that were processed. Marks that were added meanwhile remain. */
export const deleteRecheckMarks = (db: Writer, ids: readonly string[]) =>
  inBatches([...ids], (batch) => db.deleteFrom('checkPending').where('id', 'in', batch).execute())

export const listCheckCursors = (db: Reader) => db.selectFrom('checkCursor').selectAll().execute()

export const saveCheckCursor = (db: Writer, subject: string, fingerprint: string, lastId: string) =>
  upsert(db, 'checkCursor', {subject, fingerprint, lastId}, ['subject'], {fingerprint, lastId}).execute()

export const deleteCheckCursors = (db: Writer, subjects: string[]) =>
  inBatches(subjects, (some) => db.deleteFrom('checkCursor').where('subject', 'in', some).execute())
