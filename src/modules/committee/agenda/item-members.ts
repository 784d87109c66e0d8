// Determines which committee members may act on an agenda item, and which may have a conflict of interest.
import {type Caller, can, type Deps, type Reader, type Tx} from '#core'
import {orNotFound} from '#lib'
import {findConflictedPeople} from '#services/interests'
import type {PageViewerContextWithActor} from '#web'
import {findMembersUserMayRepresent, type MembersUserMayRepresent} from '../committee/acting-member.ts'
import {meetings} from '../meeting/meeting.store.ts'
import type {LiveMeeting} from '../meeting/meeting-file.ts'
import {listSeatsOnDate, type Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {findVisibleAgendaItem, listAgendaItemParties} from './agenda-item.store.ts'
import {agendaItemSubject} from './agenda-item.ts'
import {listItemRecusals} from './recusal.store.ts'
import {getSeatHolderPersonId, isRecusalActive} from './recusal.ts'

export type AgendaItemWithMeeting = {row: MeetingTable; item: AgendaItemTable}

/**
 * Whether members can still act on an item, for example by declaring an interest. They can from the meeting notice
 * until the item is dealt with or the meeting ends.
 */
export const isItemOpenToMembers = ({row, item}: AgendaItemWithMeeting): boolean =>
  (row.state === 'called' || row.state === 'open') && (item.state === 'waiting' || item.state === 'open')

/** Lists the committee's members on the meeting date who are not recused from the item. */
export async function listUnrecusedMembers(db: Reader, {row, item}: AgendaItemWithMeeting): Promise<Seat[]> {
  const out = (await listItemRecusals(db, [item.id])).filter(isRecusalActive)
  const seats = await listSeatsOnDate(db, row.committeeId, row.heldOn)
  return seats.filter(
    (seat) =>
      seat.counts &&
      !out.some(({memberId, personId}) => memberId === seat.id || personId === getSeatHolderPersonId(seat)),
  )
}

export const findMembersUserMayActFor = async (
  db: Reader,
  {actor, ability}: Pick<Caller, 'actor' | 'ability'>,
  of: AgendaItemWithMeeting,
): Promise<MembersUserMayRepresent | null> =>
  findMembersUserMayRepresent(
    await listUnrecusedMembers(db, of),
    actor,
    can(ability, 'edit', agendaItemSubject, of.item),
  )

/**
 * Locks the meeting, as every agenda change does, and loads an item. Requires only the permission to read the item.
 * @throws Refusal not-found
 */
export async function lockMeetingAndLoadVisibleItem(
  tx: Tx,
  {id, meetingId}: Pick<AgendaItemTable, 'id' | 'meetingId'>,
) {
  const row = await meetings.locked(tx, meetingId, null)
  const item = orNotFound(await findVisibleAgendaItem(tx.db, tx.ability, meetingId, id))
  return {row, item}
}

/**
 * Builds a warning about members with a possible conflict of interest in an item, or returns null. The item's editors
 * see all such members, and a member sees only their own name. Members whose recusal is already recorded are omitted.
 * The warning does not recuse anyone.
 */
export async function buildConflictOfInterestNotice(
  deps: Deps,
  sitting: LiveMeeting,
  item: AgendaItemTable,
  {ability, actor, t}: PageViewerContextWithActor,
) {
  const {accountId} = actor
  if (item.state !== 'waiting' && item.state !== 'open') return null
  const canEdit = can(ability, 'edit', agendaItemSubject, item)
  const seats = sitting.seats
    .filter((seat) => canEdit || seat.accountId === accountId)
    .filter(
      ({id}) => !sitting.recusals.some((each) => each.itemId === item.id && each.memberId === id && !each.liftedAt),
    )
  if (seats.length === 0) return null
  const names = (await listAgendaItemParties(deps.db, [item.id])).map(({name}) => name)
  const conflictedIds = await findConflictedPeople(deps, seats, {
    names,
    words: [item.title, item.background, item.proposal].join(' '),
  })
  const items = seats.filter(({id}) => conflictedIds.has(id)).map(({name}) => ({text: name, href: null}))
  return items.length > 0
    ? {tone: 'attention', title: t('interest.tied.members'), text: t('interest.tied.recuse'), items}
    : null
}
