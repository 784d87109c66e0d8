import {type Reader, withEvents} from '#core'
import {holders} from '#services/accounts'
import type {Day} from '#thai'
import {itemSubject} from './agenda-item.ts'
import type {Person} from './recusal.ts'
import type {KeeperRecusalTable} from './tables.ts'

export const keeperRecusals = withEvents('keeperRecusal', {
  subject: itemSubject,
  of: 'itemId',
  event: 'committee.agenda-item',
  own: ['recordedAt', 'recordedByName'],
  unlogged: ['accountId', 'ground', 'liftedAt'],
})

/** All committee secretaries, of every office. */
export async function secretariesOn(db: Reader, day: Day): Promise<Person[]> {
  const rows = await db
    .selectFrom('account')
    .select(['id', 'officialId', 'name'])
    .where('id', 'in', holders(db, ['committee-secretary'], day))
    .where('closedAt', 'is', null)
    .execute()
  return rows.map((row) => ({...row, accountId: row.id}))
}

export const keeperRecusalsOf = (db: Reader, itemIds: readonly string[]): Promise<KeeperRecusalTable[]> =>
  itemIds.length === 0
    ? Promise.resolve([])
    : db.selectFrom('keeperRecusal').selectAll().where('itemId', 'in', itemIds).orderBy('id').execute()
