// Who may act on an item as a member of its committee.
import {type Caller, can, type Reader, type Tx} from '#core'
import {orNotFound} from '#lib'
import {type Acting, actingAmong} from '../committee/acting-member.ts'
import {meetings} from '../meeting/meeting.store.ts'
import {type Seat, seatsOn} from '../meeting/seat.store.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {visibleItem} from './agenda-item.store.ts'
import {itemSubject} from './agenda-item.ts'
import {recusalsOf} from './recusal.store.ts'
import {isOut, personOf} from './recusal.ts'

export type OnAgenda = {row: MeetingTable; item: AgendaItemTable}

/** Members act beforehand: from the notice until the item is dealt with or the meeting is over. */
export const isAhead = ({row, item}: OnAgenda): boolean =>
  (row.state === 'called' || row.state === 'open') && (item.state === 'waiting' || item.state === 'open')

/** The members of the meeting's day who are not recused from the item. */
export async function membersFor(db: Reader, {row, item}: OnAgenda): Promise<Seat[]> {
  const out = (await recusalsOf(db, [item.id])).filter(isOut)
  const seats = await seatsOn(db, row.committeeId, row.heldOn)
  return seats.filter(
    (seat) => seat.counts && !out.some(({memberId, personId}) => memberId === seat.id || personId === personOf(seat)),
  )
}

export const actingOn = async (
  db: Reader,
  {actor, ability}: Pick<Caller, 'actor' | 'ability'>,
  of: OnAgenda,
): Promise<Acting | null> => actingAmong(await membersFor(db, of), actor, can(ability, 'edit', itemSubject, of.item))

/** Locks the meeting, as every change of its agenda does, for somebody who may only read. @throws Refusal not-found */
export async function readableItem(tx: Tx, {id, meetingId}: Pick<AgendaItemTable, 'id' | 'meetingId'>) {
  const row = await meetings.locked(tx, meetingId, null)
  const item = orNotFound(await visibleItem(tx.db, tx.ability, meetingId, id))
  return {row, item}
}
