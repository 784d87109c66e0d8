// Determines which committee members may act on an agenda item, and which may have a conflict of interest.
import {type Caller, can, type Deps, type Reader, type Tx} from '#core'
import {orNotFound} from '#lib'
import {tiedTo} from '#services/interests'
import type {PersonalReader} from '#web'
import {type Acting, actingAmong} from '../committee/acting-member.ts'
import {meetings} from '../meeting/meeting.store.ts'
import type {Sitting} from '../meeting/meeting-file.ts'
import {type Seat, seatsOn} from '../meeting/seat.store.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {partiesOf, visibleItem} from './agenda-item.store.ts'
import {itemSubject} from './agenda-item.ts'
import {recusalsOf} from './recusal.store.ts'
import {isOut, personOf} from './recusal.ts'

export type OnAgenda = {row: MeetingTable; item: AgendaItemTable}

/**
 * Whether members can still act on an item, for example by declaring an interest. They can from the meeting notice
 * until the item is dealt with or the meeting ends.
 */
export const isAhead = ({row, item}: OnAgenda): boolean =>
  (row.state === 'called' || row.state === 'open') && (item.state === 'waiting' || item.state === 'open')

/** Lists the committee's members on the meeting date who are not recused from the item. */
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

/**
 * Locks the meeting, as every agenda change does, and loads an item. Requires only the permission to read the item.
 * @throws Refusal not-found
 */
export async function readableItem(tx: Tx, {id, meetingId}: Pick<AgendaItemTable, 'id' | 'meetingId'>) {
  const row = await meetings.locked(tx, meetingId, null)
  const item = orNotFound(await visibleItem(tx.db, tx.ability, meetingId, id))
  return {row, item}
}


/**
 * Builds a warning about members with a possible conflict of interest in an item, or returns null. The item's editors
 * see all such members, and a member sees only their own name. Members whose recusal is already recorded are omitted.
 * The warning does not recuse anyone.
 */
export async function tiedMembers(
  deps: Deps,
  sitting: Sitting,
  item: AgendaItemTable,
  {ability, actor, t}: PersonalReader,
) {
  const {accountId} = actor
  if (item.state !== 'waiting' && item.state !== 'open') return null
  const canEdit = can(ability, 'edit', itemSubject, item)
  const seats = sitting.seats
    .filter((seat) => canEdit || seat.accountId === accountId)
    .filter(
      ({id}) => !sitting.recusals.some((each) => each.itemId === item.id && each.memberId === id && !each.liftedAt),
    )
  if (seats.length === 0) return null
  const names = (await partiesOf(deps.db, [item.id])).map(({name}) => name)
  const tied = await tiedTo(deps, seats, {names, words: [item.title, item.background, item.proposal].join(' ')})
  const items = seats.filter(({id}) => tied.has(id)).map(({name}) => ({text: name, href: null}))
  return items.length > 0
    ? {tone: 'attention', title: t('interest.tied.members'), text: t('interest.tied.recuse'), items}
    : null
}
