import {type SqlBool, sql} from 'kysely'
import {type Ability, type Actor, type Reader, visible, type Writer} from '#core'
import {selectPaperSignatures} from '#services/signatures'
import type {LateEntryTable, ListedEntry} from './late-entry.ts'
export const insertLateEntry = (db: Writer, row: LateEntryTable) => db.insertInto('lateEntry').values(row).execute()

export const selectOverseenUnits = (db: Reader, ability: Ability) =>
  db
    .selectFrom('unit')
    .select('unit.id')
    .where(visible(ability, 'list', 'PaperRecord', 'unit'))

const isOverseen = (db: Reader, ability: Ability) =>
  sql<SqlBool>`(unit_id is null or unit_id in ${selectOverseenUnits(db, ability)})`

/**
 * Selects the signatures from paper in the units that the user oversees. Withdrawn signatures are included, so that a
 * withdrawal does not hide that an entry was made.
 */
export const selectOverseenSignatures = (db: Reader, ability: Ability) =>
  selectPaperSignatures(db).where(isOverseen(db, ability))

const common = [
  'id',
  'act',
  'subject',
  'subjectId',
  'unitId',
  'doneOn',
  'recordedOn',
  'recordedAt',
  'recordedByName',
] as const
const ofSignature = ['signer', 'unverified', 'comparedByName', 'withdrawnOn', 'source', 'scans'] as const

const toListedEntries = (signatures: ReturnType<typeof selectPaperSignatures>) =>
  signatures
    .clearSelect()
    .select([...common, ...ofSignature])
    .$castTo<ListedEntry>()

/** Selects what was recorded late, from paper or in a signer's name, in the units that the user oversees. Newest first. */
export function selectLateEntriesForOversight(db: Reader, ability: Ability) {
  const signatures = selectOverseenSignatures(db, ability).where((where) =>
    where('doneOn', '<', where.ref('recordedOn')).or('signer', 'is not', null).or('source', '=', 'entry'),
  )
  const dates = db
    .selectFrom('lateEntry')
    .select([...common, ...ofSignature.map((name) => sql`null`.as(name))])
    .where(isOverseen(db, ability))
    .whereRef('doneOn', '<', 'recordedOn')
    .$castTo<ListedEntry>()
  return toListedEntries(signatures).unionAll(dates).orderBy('recordedAt', 'desc').orderBy('id', 'desc')
}

/** Selects the signatures that name the actor as signer. Those without a signer's ID are matched by name. */
export const selectEntriesSignedBy = (db: Reader, {accountId, officialId, name}: Actor) =>
  toListedEntries(selectPaperSignatures(db))
    .where((where) =>
      where('signerId', 'in', [accountId, officialId]).or(where('signerId', 'is', null).and('signer', '=', name)),
    )
    .orderBy('recordedAt', 'desc')
    .orderBy('id', 'desc')

export async function hasEntrySignedBy(db: Reader, actor: Actor): Promise<boolean> {
  return (await selectEntriesSignedBy(db, actor).clearOrderBy().limit(1).executeTakeFirst()) !== undefined
}
