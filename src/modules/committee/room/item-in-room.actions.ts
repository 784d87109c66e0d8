import type {Ability, Reader, Tx} from '#core'
import {conflict, invalid, notFound, type Problem} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {isSameNormalisedText} from '#thai'
import {lockEditableAgendaItem} from '../agenda/agenda-item.actions.ts'
import {agendaItems, listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {carryOverAgendaItems} from '../agenda/carry-over.ts'
import {listItemRecusals, recusals} from '../agenda/recusal.store.ts'
import {getSeatHolderPersonId, isRecusalActive} from '../agenda/recusal.ts'
import {syncItemRecusals} from '../agenda/recusal-detection.ts'
import {findNextMeeting, meetings} from '../meeting/meeting.store.ts'
import {mayChallengedMemberStay} from '../meeting/procedure.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {visibleMinutes} from '../minutes/minutes.store.ts'
import type {AgendaItemTable, MeetingTable, RecusalTable} from '../tables.ts'
import {findRestrictedItemIds} from '../ties.store.ts'
import type {RecusalInput} from './room.actions.ts'
import {buildConflictRefusal, lockMeetingWithAttendance} from './room.actions.ts'
import {calculateRoomQuorum, listParticipants, type RoomAttendance} from './sitting.ts'

/**
 * Locks and returns the agenda item under discussion, starting its discussion if necessary. An item that is secret or
 * has recusals is not started automatically, because some people may first have to leave the room.
 * @throws Refusal conflict: the meeting is not in progress, another item is under discussion, or this item was already
 * dealt with or must be started explicitly
 */
export async function ensureItemUnderDiscussion(tx: Tx, meetingId: string, id: string) {
  const {row, room} = await lockMeetingWithAttendance(tx, meetingId)
  if ((await lockEditableAgendaItem(tx, meetingId, id, null)).state === 'waiting') {
    await openAgendaItem(tx, meetingId, id)
    if ((await findRestrictedItemIds(tx.db, row)).has(id)) throw conflict('room.problem.startFirst')
  }
  const item = await lockEditableAgendaItem(tx, meetingId, id, null)
  if (row.state !== 'open') throw conflict(row.state === 'called' ? 'room.problem.notOpen' : 'meeting.problem.over')
  if (item.state !== 'open') throw conflict('agenda.problem.dealtWith')
  return {row, room, item, recusals: await listItemRecusals(tx.db, [id])}
}

/**
 * Checks that the members present form a quorum for an item with these recusals.
 * @throws Refusal conflict: too few members remain who may deal with the item
 */
export function assertQuorum(room: RoomAttendance, recusals: readonly RecusalTable[]): void {
  const {holds, present, needed} = calculateRoomQuorum(room, recusals)
  if (!holds) throw buildConflictRefusal('room.problem.quorumLost', {present, needed})
}

/**
 * Column values that erase the absentees and the presiding member that the secretary entered for an agenda item. While
 * the item is under discussion, both are derived from who is currently in the room.
 */
export const clearedItemAttendance = {absentees: null, presiderId: null}

/**
 * Returns the ID of the member who was elected to preside in the chair's absence, to be stored when an agenda item is
 * closed. A member elected for this item is used if that member takes part. Otherwise the member elected for the whole
 * meeting is used.
 */
export const pickElectedPresiderId = (
  participants: readonly Seat[],
  item: AgendaItemTable,
  row: MeetingTable,
): string | null => (participants.some(({id}) => id === item.presiderId) ? item.presiderId : row.presiderId)

/** Opens an item. @throws Refusal conflict: another item is open, or this one was dealt with */
export async function openAgendaItem(tx: Tx, meetingId: string, id: string): Promise<void> {
  const {row, room} = await lockMeetingWithAttendance(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, id, null)
  if (row.state !== 'open') throw conflict(row.state === 'called' ? 'room.problem.notOpen' : 'meeting.problem.over')
  if (item.state !== 'waiting') throw conflict('agenda.problem.dealtWith')
  if ((await listAllAgendaItems(tx.db, meetingId)).some(({state}) => state === 'open'))
    throw conflict('room.problem.anotherOpen')
  // Recusals are checked again, because the members or their relatives may have changed since the agenda was made.
  await syncItemRecusals(tx, item, room.seats)
  await agendaItems.change(
    tx,
    item,
    {state: 'open', openedAt: tx.now, orderTaken: null, ...clearedItemAttendance},
    'opened',
  )
}

/**
 * Returns an item that was opened by mistake to the waiting status. An item with notes is rejected, because it was
 * discussed.
 */
export const discussionStartWithdrawal = agendaItems.withdrawal({
  version: 'none',
  async lockEntry(tx: Tx, meetingId: string, id: string) {
    await meetings.lockForUpdate(tx, meetingId, 'edit', null)
    return lockEditableAgendaItem(tx, meetingId, id, null)
  },
  guard(_db, {state, discussion}) {
    if (state !== 'open') throw conflict(state === 'waiting' ? 'room.problem.itemNotOpen' : 'agenda.problem.dealtWith')
    if (discussion !== null) throw conflict('room.problem.hasNotes')
  },
  apply: (tx, item) => agendaItems.change(tx, item, {state: 'waiting', openedAt: null}, 'reopened'),
})

/** Protects confirmed minutes from changes to what they say. @throws Refusal conflict */
export async function assertMinutesUnconfirmed(
  {db, ability}: {db: Reader; ability: Ability},
  meetingId: string,
): Promise<void> {
  if ((await visibleMinutes(db, ability, meetingId))?.state === 'confirmed') throw conflict('minutes.problem.confirmed')
}

/**
 * The input for saving discussion notes. `was` is the last saved text that the page knows, and detects concurrent
 * edits. Without it, the item's `version` is checked.
 */
type Discussion = {discussion: string | null; version: number; was?: string | null | undefined}

/**
 * Saves notes while they are typed, and afterwards until the minutes are confirmed.
 * @throws Refusal conflict: the item was never opened, somebody else changed it, or the minutes are confirmed
 */
export async function saveDiscussionNotes(
  tx: Tx,
  meetingId: string,
  id: string,
  {discussion, version, was}: Discussion,
): Promise<void> {
  const meeting = await meetings.lockForUpdate(tx, meetingId, 'edit', null)
  await assertMinutesUnconfirmed(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, id, was === undefined ? version : null)
  if (item.discussion === discussion) return
  if (was !== undefined && !isSameNormalisedText(item.discussion, was)) throw conflict('room.problem.notesChanged')
  const opens = meeting.state === 'open' && item.state === 'waiting'
  const opened = opens ? (await ensureItemUnderDiscussion(tx, meetingId, id)).item : item
  if (opened.openedAt === null) throw conflict('room.problem.itemNotOpen')
  await agendaItems.change(tx, opened, {discussion}, 'noted')
}

/**
 * Closes an item without a vote: the meeting took note of it, or deferred it. Deferring needs no quorum.
 * @throws Refusal conflict: too few members are left to take note of it
 */
export async function closeAgendaItem(tx: Tx, meetingId: string, id: string, as: 'noted' | 'deferred'): Promise<void> {
  const {row, room, item, recusals} = await ensureItemUnderDiscussion(tx, meetingId, id)
  if (as === 'noted') assertQuorum(room, recusals)
  const verb = as === 'noted' ? 'taken-note-of' : 'deferred'
  const presiderId = pickElectedPresiderId(listParticipants(room, recusals), item, row)
  await agendaItems.change(tx, item, {state: as, closedAt: tx.now, presiderId}, verb, {after: {title: item.title}})
  const next = as === 'deferred' ? await findNextMeeting(tx.db, row) : undefined
  if (next) await carryOverAgendaItems(tx, next, [item])
}

/**
 * Records that a member must leave for an item, after declaring an interest or being challenged. A challenged member
 * may stay if two thirds of the unchallenged members agree by secret ballot (s.15), whose count is stored.
 * @returns whether the member may stay
 */
export async function recuseMember(tx: Tx, meetingId: string, id: string, input: RecusalInput): Promise<boolean> {
  const {row, room} = await lockMeetingWithAttendance(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, id, null)
  if (item.state !== 'waiting' && item.state !== 'open') throw conflict('agenda.problem.dealtWith')
  const seat = room.seats.find((each) => each.id === input.memberId)
  const known = await listItemRecusals(tx.db, [id])
  const problems: Problem[] = []
  const problem = (field: string, key: string, values = {}) => problems.push({field, message: {key, values}})
  if (!seat) problem('memberId', 'form.choiceRequired')
  else if (known.some((each) => each.memberId === seat.id && isRecusalActive(each)))
    problem('memberId', 'room.problem.outAlready', {name: seat.name})
  if (input.ground === 'other' && input.note === null) problem('note', 'room.problem.whyOut')
  const others = listParticipants(room, known).filter(({id: member}) => member !== seat?.id)
  const challenged = input.way === 'challenged'
  const unchallenged = room.seats.filter(
    ({id: member, counts}) =>
      counts && member !== seat?.id && !known.some((each) => each.memberId === member && isRecusalActive(each)),
  ).length
  const votes = challenged ? input.keepVotesFor : null
  if (votes !== null && row.state !== 'open') problem('keepVotesFor', 'room.problem.notOpen')
  else if (votes !== null && votes > others.length)
    problem('keepVotesFor', 'room.problem.moreVotesThanMembers', {votes, present: others.length})
  if (problems.length > 0 || !seat) throw invalid(problems)
  const mayStay = votes !== null && mayChallengedMemberStay(votes, unchallenged)
  const recusal = {
    itemId: id,
    memberId: seat.id,
    personId: getSeatHolderPersonId(seat),
    ground: input.ground,
    way: input.way,
    note: input.note,
    keepVotesFor: votes,
    keepVotesOf: votes === null ? null : unchallenged,
    kept: mayStay ? 1 : 0,
  }
  const payload = {unitId: item.unitId, after: {name: seat.name}}
  await recusals.add(tx, recusal, mayStay ? 'kept-after-challenge' : 'recused', payload)
  await invalidateAllAbilities(tx)
  return mayStay
}

/** Readmits a member whose recusal was a mistake. Nobody is readmitted to an item that concerns him personally. */
export async function liftRecusal(tx: Tx, meetingId: string, id: string, recusalId: string): Promise<void> {
  const {room} = await lockMeetingWithAttendance(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, id, null)
  const recusal = (await listItemRecusals(tx.db, [id])).find((each) => each.id === recusalId)
  if (!recusal) throw notFound()
  const name = room.seats.find((seat) => seat.id === recusal.memberId)?.name ?? ''
  if (item.state !== 'waiting' && item.state !== 'open') throw conflict('agenda.problem.dealtWith')
  if (recusal.liftedAt !== null) throw buildConflictRefusal('room.problem.backAlready', {name})
  if (recusal.way === 'found' && recusal.ground === 'party')
    throw buildConflictRefusal('room.problem.concernsHim', {name})
  await recusals.change(tx, recusal, {liftedAt: tx.now}, 'recusal-lifted', {unitId: item.unitId, after: {name}})
  // A member who has declared their own recusal is not also recused automatically. Now that the declared recusal is
  // lifted, check whether the personnel records show a conflict of interest that requires an automatic one.
  if (recusal.declaredBy !== null) await syncItemRecusals(tx, item, room.seats)
  await invalidateAllAbilities(tx)
}
