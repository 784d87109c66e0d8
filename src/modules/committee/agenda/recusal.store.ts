import {type Reader, type Tx, type Writer, withEvents} from '#core'
import {invalidateAbility, selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'
import type {RecusalTable} from '../tables.ts'
import {agendaItemSubject} from './agenda-item.ts'
import type {RecusablePerson} from './recusal.ts'
import type {SecretaryRecusalTable} from './tables.ts'

/** The members' recusals. An item's history shows who is recused, but not the reason. */
export const recusals = withEvents('recusal', {
  subject: agendaItemSubject,
  of: 'itemId',
  event: 'committee.agenda-item',
  own: ['recordedAt', 'recordedByName'],
  unlogged: 'all',
})

/** All recusals ever recorded for these items, lifted ones included. */
export const listItemRecusals = (db: Reader, itemIds: readonly string[]): Promise<RecusalTable[]> =>
  itemIds.length === 0
    ? Promise.resolve([])
    : db.selectFrom('recusal').selectAll().where('itemId', 'in', itemIds).orderBy('id').execute()

/** Lists the items to which a member or secretary was readmitted. `ids` are the person's seat, official and account. */
export async function listItemIdsWithLiftedRecusal(db: Reader, ids: readonly (string | null | undefined)[]) {
  const people = ['', ...ids.flatMap((id) => id ?? [])]
  const rows = await db
    .selectFrom('recusal')
    .select('itemId')
    .where('personId', 'in', people)
    .where('liftedAt', 'is not', null)
    .union(
      db
        .selectFrom('keeperRecusal')
        .select('itemId')
        .where('accountId', 'in', people)
        .where('liftedAt', 'is not', null),
    )
    .execute()
  return rows.map(({itemId}) => itemId)
}

export const insertRecusals = (db: Writer, rows: RecusalTable[]) => db.insertInto('recusal').values(rows).execute()

const managementPositionTypes = ['บริหาร', 'อำนวยการ']

/**
 * Finds the officials in `officialIds` who hold a management position in the same unit as an official in `others`. Such
 * a manager may be that official's superior, but a user must decide whether this is so.
 */
export async function findPossibleSuperiors(
  db: Reader,
  officialIds: readonly string[],
  others: readonly string[],
): Promise<{leaderId: string; officialId: string}[]> {
  if (officialIds.length === 0 || others.length === 0) return []
  return db
    .selectFrom('official as leader')
    .innerJoin('official', 'official.unitId', 'leader.unitId')
    .select(['leader.id as leaderId', 'official.id as officialId'])
    .where('leader.id', 'in', officialIds)
    .where('official.id', 'in', others)
    .where('leader.positionType', 'in', managementPositionTypes)
    .where((where) =>
      where.or([
        where('official.positionType', 'is', null),
        where('official.positionType', 'not in', managementPositionTypes),
      ]),
    )
    .execute()
}

export const secretaryRecusals = withEvents('keeperRecusal', {
  subject: agendaItemSubject,
  of: 'itemId',
  event: 'committee.agenda-item',
  own: ['recordedAt', 'recordedByName'],
  unlogged: ['accountId', 'ground', 'liftedAt'],
})

/** All committee secretaries, of every office. */
export async function listCommitteeSecretaries(db: Reader, day: Day): Promise<RecusablePerson[]> {
  const rows = await db
    .selectFrom('account')
    .select(['id', 'officialId', 'name'])
    .where('id', 'in', selectRoleHolders(db, ['committee-secretary'], day))
    .where('closedAt', 'is', null)
    .execute()
  return rows.map((row) => ({...row, accountId: row.id}))
}

export const listSecretaryRecusals = (db: Reader, itemIds: readonly string[]): Promise<SecretaryRecusalTable[]> =>
  itemIds.length === 0
    ? Promise.resolve([])
    : db.selectFrom('keeperRecusal').selectAll().where('itemId', 'in', itemIds).orderBy('id').execute()

/** Invalidates the cached permissions of all members and secretaries, which depend on whom agenda items concern. */
export async function invalidateCommitteeAbilities({db, today}: Tx): Promise<void> {
  const holders = selectRoleHolders(db, ['committee-member', 'committee-secretary'], today)
  for (const {accountId} of await holders.distinct().orderBy('accountId').execute())
    await invalidateAbility(db, accountId)
}

/** Lists the undecided agenda items that concern somebody, in meetings that are not over, with the meeting's date. */
export const listUndecidedItemsWithParties = (db: Reader) =>
  db
    .selectFrom('meeting')
    .innerJoin('agendaItem', 'agendaItem.meetingId', 'meeting.id')
    .selectAll('agendaItem')
    .select('meeting.heldOn')
    .where('meeting.state', 'in', ['draft', 'called', 'open'])
    .where('agendaItem.state', 'in', ['waiting', 'open'])
    .where('agendaItem.id', 'in', db.selectFrom('itemParty').select('itemId'))
    .orderBy('agendaItem.id')
    .execute()
