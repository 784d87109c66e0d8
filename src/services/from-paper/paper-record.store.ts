import {type Ability, type Actor, cachedQuery, lockRow, type Reader, updateRow, visible, type Writer} from '#core'
import type {PaperRecordTable} from './paper-record.ts'

export const insertEntry = (db: Writer, row: PaperRecordTable) => db.insertInto('paperRecord').values(row).execute()

export const updateEntry = (db: Writer, row: PaperRecordTable, changes: Partial<PaperRecordTable>) =>
  updateRow(db, 'paperRecord', row, changes)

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

export const latestEntryOf = (db: Reader, {subject, id}: {subject: string; id: string}) =>
  db
    .selectFrom('paperRecord')
    .selectAll()
    .where((where) => where.and({subject, subjectId: id, fromPaper: 1}))
    .orderBy('id', 'desc')
    .executeTakeFirst()

/** The entries that show this scan: one paper can be about several records. */
export const entriesWithScan = (db: Reader, {act}: PaperRecordTable, fileId: string) =>
  db.selectFrom('paperRecord').selectAll().where('act', '=', act).where('scans', 'like', `%"${fileId}"%`).execute()

/** The signatures on these records that are not withdrawn. */
export const signaturesOf = (db: Reader, subjectIds: string[]) =>
  db
    .selectFrom('paperRecord')
    .selectAll()
    .where('subjectId', 'in', subjectIds)
    .where('signer', 'is not', null)
    .where('withdrawnOn', 'is', null)
    .orderBy('id')
    .execute()

/** Withdrawn entries too, so that withdrawing one does not hide that it was made. */
const lastTypedFirst = (db: Reader) =>
  db.selectFrom('paperRecord').selectAll().orderBy('recordedAt', 'desc').orderBy('id', 'desc')

export const overseenUnits = (db: Reader, ability: Ability) =>
  db
    .selectFrom('unit')
    .select('unit.id')
    .where(visible(ability, 'list', 'PaperRecord', 'unit'))

/** What the reader oversees: all that was typed late, or in somebody's name. */
export function listedEntries(db: Reader, ability: Ability) {
  return lastTypedFirst(db)
    .where((where) => where('unitId', 'is', null).or('unitId', 'in', overseenUnits(db, ability)))
    .where((where) =>
      where('doneOn', '<', where.ref('recordedOn')).or('signer', 'is not', null).or('fromPaper', '=', 1),
    )
}

/** A signer who was not identified is found by his name. */
export const entriesInNameOf = (db: Reader, {accountId, officialId, name}: Actor) =>
  lastTypedFirst(db).where((where) =>
    where('signerId', 'in', [accountId, officialId]).or(where('signerId', 'is', null).and('signer', '=', name)),
  )

export async function hasEntryInNameOf(db: Reader, actor: Actor): Promise<boolean> {
  return (await entriesInNameOf(db, actor).clearOrderBy().limit(1).executeTakeFirst()) !== undefined
}

/** Most records have neither a mark nor an entry that waits, and their pages learn that in one query. */
export const anyPaperOf = cachedQuery((db, {id}: {id: string}) =>
  db
    .selectFrom('paperRecord')
    .select('subjectId')
    .where('subjectId', '=', id)
    .where('fromPaper', '=', 1)
    .union(db.selectFrom('paperComparison').select('subjectId').where('subjectId', '=', id)),
)
