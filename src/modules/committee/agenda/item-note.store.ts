import {lockRow, type Reader, type RecordKind, type Writer, withEvents} from '#core'
import type {ItemNoteTable} from './tables.ts'

/**
 * The record type of private notes. Nobody may read their events, so the audit trail reveals neither their authors nor
 * their content.
 */
export const privateNoteRecord: RecordKind = {label: 'agenda.note.title', readable: () => null, personal: 'item-note'}

export const privateItemNotes = withEvents('itemNote', {
  subject: 'ItemNote',
  event: 'committee.item-note',
  own: ['version'],
  unlogged: 'all',
})

const selectOwnNote = (db: Reader, itemId: string, accountId: string) =>
  db.selectFrom('itemNote').selectAll().where('itemId', '=', itemId).where('accountId', '=', accountId)

export const findOwnItemNote = (db: Reader, itemId: string, accountId: string): Promise<ItemNoteTable | undefined> =>
  selectOwnNote(db, itemId, accountId).executeTakeFirst()

export const lockOwnItemNote = (db: Writer, itemId: string, accountId: string): Promise<ItemNoteTable | undefined> =>
  lockRow(db, selectOwnNote(db, itemId, accountId)).executeTakeFirst()

export const listOwnMeetingNotes = (db: Reader, meetingId: string, accountId: string): Promise<ItemNoteTable[]> =>
  db
    .selectFrom('itemNote')
    .selectAll()
    .where('accountId', '=', accountId)
    .where('itemId', 'in', db.selectFrom('agendaItem').select('id').where('meetingId', '=', meetingId))
    .execute()

/** Lists the notes on item `fromId` whose authors have no note on item `toId`. */
export const listNotesToCarryOver = (db: Reader, fromId: string, toId: string): Promise<ItemNoteTable[]> =>
  db
    .selectFrom('itemNote')
    .selectAll()
    .where('itemId', '=', fromId)
    .where('accountId', 'not in', db.selectFrom('itemNote').select('accountId').where('itemId', '=', toId))
    .execute()
