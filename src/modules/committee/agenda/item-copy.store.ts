import {type Ability, type Reader, visible, type Writer, withEvents} from '#core'
import {itemSubject} from './agenda-item.ts'
import type {ItemCopyTable} from './tables.ts'

/** Events name a copy under `copies`, which only those who keep the item read. */
export const itemCopies = withEvents('itemCopy', {
  subject: itemSubject,
  of: 'itemId',
  event: 'committee.agenda-item',
  own: ['recordedAt', 'recordedByName'],
  unlogged: ['meetingId', 'number', 'memberId', 'memberName', 'electronic'],
})

export const copiesOf = (db: Reader, itemId: string): Promise<ItemCopyTable[]> =>
  db.selectFrom('itemCopy').selectAll().where('itemId', '=', itemId).orderBy('number').execute()

export const copiesOfMeeting = (db: Reader, meetingId: string): Promise<ItemCopyTable[]> =>
  db.selectFrom('itemCopy').selectAll().where('meetingId', '=', meetingId).execute()

export const insertCopies = (db: Writer, rows: ItemCopyTable[]) => db.insertInto('itemCopy').values(rows).execute()

export const returnCopies = (db: Writer, ids: readonly string[], returnedOn: string) =>
  db.updateTable('itemCopy').set({returnedOn}).where('id', 'in', ids).execute()

/** When an item is carried over, the copies still with members go with it. */
export const moveCopies = (db: Writer, fromItemId: string, to: {id: string; meetingId: string}) =>
  db.updateTable('itemCopy').set({itemId: to.id, meetingId: to.meetingId}).where('itemId', '=', fromItemId).execute()

/** Copies of a meeting's secret papers that members have not returned, for whoever keeps these items. */
export const copiesOut = (db: Reader, ability: Ability, meetingId: string) =>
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

export type CopyOut = Awaited<ReturnType<typeof copiesOut>>[number]
