import {type Ability, type Actor, cachedQuery, lockRow, type Reader, updateRow, visible, type Writer} from '#core'
import type {PaperRecordTable} from './paper-record.ts'

export const insertPaperEntry = (db: Writer, row: PaperRecordTable) =>
  db.insertInto('paperRecord').values(row).execute()

export const updatePaperEntry = (db: Writer, row: PaperRecordTable, changes: Partial<PaperRecordTable>) =>
  updateRow(db, 'paperRecord', row, changes)

const withId = (db: Reader, id: string) => db.selectFrom('paperRecord').selectAll().where('id', '=', id)

export const paperEntryById = (db: Reader, id: string) => withId(db, id).executeTakeFirst()

export const lockPaperEntry = (db: Writer, id: string) => lockRow(db, withId(db, id)).executeTakeFirst()

/**
 * Lists the actions on a record that were done on paper and entered later, oldest first. Withdrawn entries are
 * excluded.
 */
export const listPaperEntries = cachedQuery((db, {subject, id}: {subject: string; id: string}) =>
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

export const findLatestPaperEntry = (db: Reader, {subject, id}: {subject: string; id: string}) =>
  db
    .selectFrom('paperRecord')
    .selectAll()
    .where((where) => where.and({subject, subjectId: id, fromPaper: 1}))
    .orderBy('id', 'desc')
    .executeTakeFirst()

/**
 * Lists the paper entries of the same action type that have the scan `fileId` attached. There can be several, because
 * one signed document can cover several records.
 */
export const listPaperEntriesSharingScan = (db: Reader, {act}: PaperRecordTable, fileId: string) =>
  db.selectFrom('paperRecord').selectAll().where('act', '=', act).where('scans', 'like', `%"${fileId}"%`).execute()

/** The signatures on these records that are not withdrawn. */
export const listPaperSignatures = (db: Reader, subjectIds: string[]) =>
  db
    .selectFrom('paperRecord')
    .selectAll()
    .where('subjectId', 'in', subjectIds)
    .where('signer', 'is not', null)
    .where('withdrawnOn', 'is', null)
    .orderBy('id')
    .execute()

/**
 * Selects all entries, the most recently recorded first. Withdrawn entries are included, so that a withdrawal does not
 * hide that an entry was made.
 */
const selectNewestFirst = (db: Reader) =>
  db.selectFrom('paperRecord').selectAll().orderBy('recordedAt', 'desc').orderBy('id', 'desc')

export const selectOverseenUnits = (db: Reader, ability: Ability) =>
  db
    .selectFrom('unit')
    .select('unit.id')
    .where(visible(ability, 'list', 'PaperRecord', 'unit'))

/**
 * Selects the entries that were recorded late, from paper or in a signer's name, in the units that the user oversees.
 */
export function selectLateEntriesForOversight(db: Reader, ability: Ability) {
  return selectNewestFirst(db)
    .where((where) => where('unitId', 'is', null).or('unitId', 'in', selectOverseenUnits(db, ability)))
    .where((where) =>
      where('doneOn', '<', where.ref('recordedOn')).or('signer', 'is not', null).or('fromPaper', '=', 1),
    )
}

/** Selects the entries that name the actor as signer. Entries without a signer id are matched by name. */
export const selectEntriesSignedBy = (db: Reader, {accountId, officialId, name}: Actor) =>
  selectNewestFirst(db).where((where) =>
    where('signerId', 'in', [accountId, officialId]).or(where('signerId', 'is', null).and('signer', '=', name)),
  )

export async function hasEntrySignedBy(db: Reader, actor: Actor): Promise<boolean> {
  return (await selectEntriesSignedBy(db, actor).clearOrderBy().limit(1).executeTakeFirst()) !== undefined
}

/**
 * A quick check for whether a record has any action entered from a paper document, or any request to verify a scan.
 * Returns a row if so. Most records have neither, so their pages can skip the detailed queries.
 */
export const findAnyPaperEntry = cachedQuery((db, {id}: {id: string}) =>
  db
    .selectFrom('paperRecord')
    .select('subjectId')
    .where('subjectId', '=', id)
    .where('fromPaper', '=', 1)
    .union(db.selectFrom('paperComparison').select('subjectId').where('subjectId', '=', id)),
)
