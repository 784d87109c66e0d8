import {lockRow, type Reader, type RecordKind, type Writer, withEvents} from '#core'
import type {ItemNoteTable} from './tables.ts'

/**
 * The record type of private notes. Nobody may read their events, so the audit trail reveals neither their authors nor
 * their content.
 */
export const noteRecord: RecordKind = {label: 'agenda.note.title', readable: () => null, personal: 'item-note'}

export const notes = withEvents('itemNote', {
  subject: 'ItemNote',
  event: 'committee.item-note',
  own: ['version'],
  unlogged: 'all',
})

const own = (db: Reader, itemId: string, accountId: string) =>
  db.selectFrom('itemNote').selectAll().where('itemId', '=', itemId).where('accountId', '=', accountId)

export const ownNote = (db: Reader, itemId: string, accountId: string): Promise<ItemNoteTable | undefined> =>
  own(db, itemId, accountId).executeTakeFirst()

export const lockedNote = (db: Writer, itemId: string, accountId: string): Promise<ItemNoteTable | undefined> =>
  lockRow(db, own(db, itemId, accountId)).executeTakeFirst()

export const ownNotes = (db: Reader, meetingId: string, accountId: string): Promise<ItemNoteTable[]> =>
  db
    .selectFrom('itemNote')
    .selectAll()
    .where('accountId', '=', accountId)
    .where('itemId', 'in', db.selectFrom('agendaItem').select('id').where('meetingId', '=', meetingId))
    .execute()

/** Lists the notes on item `fromId` whose authors have no note on item `toId`. */
export const notesMissingOn = (db: Reader, fromId: string, toId: string): Promise<ItemNoteTable[]> =>
  db
    .selectFrom('itemNote')
    .selectAll()
    .where('itemId', '=', fromId)
    .where('accountId', 'not in', db.selectFrom('itemNote').select('accountId').where('itemId', '=', toId))
    .execute()
