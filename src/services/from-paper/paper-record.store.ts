import {type Ability, cachedQuery, lockRow, type Reader, visible, type Writer} from '#core'
import type {PaperRecordTable} from './paper-record.ts'

export const insertEntry = (db: Writer, row: PaperRecordTable) => db.insertInto('paperRecord').values(row).execute()

export const updateEntry = (db: Writer, {id, version}: PaperRecordTable, changes: Partial<PaperRecordTable>) =>
  db
    .updateTable('paperRecord')
    .set({...changes, version: version + 1})
    .where('id', '=', id)
    .execute()

const withId = (db: Reader, id: string) => db.selectFrom('paperRecord').selectAll().where('id', '=', id)

export const entryById = (db: Reader, id: string) => withId(db, id).executeTakeFirst()

export const lockedEntry = (db: Writer, id: string) => lockRow(db, withId(db, id)).executeTakeFirst()

/** What is recorded from paper of one record and not withdrawn, the earliest act first. */
export const paperEntriesOf = cachedQuery((db, {subject, id}: {subject: string; id: string}) =>
  db
    .selectFrom('paperRecord')
    .selectAll()
    .where('subjectId', '=', id)
    .where('subject', '=', subject)
    .where('fromPaper', '=', 1)
    .where('withdrawnOn', 'is', null)
    .orderBy('doneOn')
    .orderBy('id'),
)

/** The entries that show this scan: one paper can be about several records. */
export const entriesWithScan = (db: Reader, {act}: PaperRecordTable, fileId: string) =>
  db.selectFrom('paperRecord').selectAll().where('act', '=', act).where('scans', 'like', `%"${fileId}"%`).execute()

const batchSize = 500

/** In batches, the last typed first. Withdrawn entries too, so that withdrawing one does not hide that it was made. */
export async function* lateEntries(db: Reader, ability: Ability): AsyncGenerator<PaperRecordTable[]> {
  const units = db
    .selectFrom('unit')
    .select('unit.id')
    .where(visible(ability, 'list', 'PaperRecord', 'unit'))
  const query = db
    .selectFrom('paperRecord')
    .selectAll()
    .where((where) => where('unitId', 'is', null).or('unitId', 'in', units))
    .whereRef('doneOn', '<', 'recordedOn')
    .orderBy('recordedAt', 'desc')
    .orderBy('id', 'desc')
    .limit(batchSize)
  for (let offset = 0; ; offset += batchSize) {
    const batch = await query.offset(offset).execute()
    yield batch
    if (batch.length < batchSize) return
  }
}
