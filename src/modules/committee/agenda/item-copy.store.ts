import {type Ability, type Reader, visible, type Writer, withEvents} from '#core'
import {agendaItemSubject} from './agenda-item.ts'
import type {ItemCopyTable} from './tables.ts'

/**
 * The numbered copies of secret agenda items' documents. In the audit trail, the details of a copy go into the event
 * field `copies`, which only users who may edit the item can see.
 */
export const itemCopies = withEvents('itemCopy', {
  subject: agendaItemSubject,
  of: 'itemId',
  event: 'committee.agenda-item',
  own: ['recordedAt', 'recordedByName'],
  unlogged: ['meetingId', 'number', 'memberId', 'memberName', 'electronic'],
})

export const listItemCopies = (db: Reader, itemId: string): Promise<ItemCopyTable[]> =>
  db.selectFrom('itemCopy').selectAll().where('itemId', '=', itemId).orderBy('number').execute()

export const listMeetingPaperCopies = (db: Reader, meetingId: string): Promise<ItemCopyTable[]> =>
  db.selectFrom('itemCopy').selectAll().where('meetingId', '=', meetingId).execute()

export const insertItemCopies = (db: Writer, rows: ItemCopyTable[]) => db.insertInto('itemCopy').values(rows).execute()

export const markItemCopiesReturned = (db: Writer, ids: readonly string[], returnedOn: string) =>
  db.updateTable('itemCopy').set({returnedOn}).where('id', 'in', ids).execute()

/** Moves an item's registered copies to the item to which it was carried over. */
export const moveItemCopies = (db: Writer, fromItemId: string, to: {id: string; meetingId: string}) =>
  db.updateTable('itemCopy').set({itemId: to.id, meetingId: to.meetingId}).where('itemId', '=', fromItemId).execute()

/** Lists the unreturned printed copies of a meeting's secret items that the user may edit. */
export const listUnreturnedCopies = (db: Reader, ability: Ability, meetingId: string) =>
  db
    .selectFrom('itemCopy')
    .innerJoin('agendaItem', 'agendaItem.id', 'itemCopy.itemId')
    .select(['itemCopy.itemId', 'itemCopy.meetingId', 'itemCopy.number', 'itemCopy.memberName', 'agendaItem.title'])
    .where('itemCopy.meetingId', '=', meetingId)
    .where('itemCopy.returnedOn', 'is', null)
    .where('itemCopy.electronic', 'is', null)
    .where(visible(ability, 'edit', 'AgendaItem', 'agendaItem'))
    .orderBy('itemCopy.itemId')
    .orderBy('itemCopy.number')
    .execute()

export type UnreturnedCopy = Awaited<ReturnType<typeof listUnreturnedCopies>>[number]

export async function loadCopiesOfItems(db: Reader, itemIds: string[]) {
  const rows = await db.selectFrom('itemCopy').selectAll().where('itemId', 'in', itemIds).execute()
  return [...Map.groupBy(rows, ({itemId}) => itemId)].map(([id, copies]) => ({id, copies}))
}
