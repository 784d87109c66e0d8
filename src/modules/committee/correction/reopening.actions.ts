// Undoes the closing of an agenda item, and the end, failure or cancellation of a meeting.
import type {ReasonOnlyInput, Tx} from '#core'
import {conflict} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {joinPartyNames, lockEditableAgendaItem, markAgendaItemWithdrawn} from '../agenda/agenda-item.actions.ts'
import {
  agendaItems,
  listAgendaItemParties,
  listAllAgendaItems,
  setAgendaItemParties,
} from '../agenda/agenda-item.store.ts'
import {carryOverNotesAndQuestions} from '../agenda/carry-over.ts'
import {moveItemCopies} from '../agenda/item-copy.store.ts'
import {copyRecusals} from '../agenda/recusal-detection.ts'
import {meetingById, meetings} from '../meeting/meeting.store.ts'
import {reissueMeetingNotice} from '../meeting/notice.actions.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {minutesEntity, visibleMinutes} from '../minutes/minutes.store.ts'
import {attendancePeriods} from '../room/attendance.store.ts'
import {assertMinutesUnconfirmed, clearedItemAttendance} from '../room/item-in-room.actions.ts'
import {buildConflictRefusal, lockMeetingWithAttendance} from '../room/room.actions.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {findReconvenedMeeting, listCarryOverTargets} from './correction.store.ts'
import {isMeetingReopenable, wasClosedWithoutVote} from './correction.ts'

type Reopening = {reason: string; version: number}

/**
 * Asserts that a meeting is over and was not recorded from paper.
 * @throws Refusal conflict
 */
export function assertMeetingReopenable(row: MeetingTable): void {
  if (!isMeetingReopenable(row)) throw conflict('correction.problem.notOver')
}

/**
 * Asserts that an item was closed without a vote and that its meeting is still open.
 * @throws Refusal conflict
 */
export function requireItemReopenable({row, item}: {row: MeetingTable; item: AgendaItemTable}): void {
  if (!wasClosedWithoutVote(item)) throw conflict('correction.problem.notClosed')
  if (row.state !== 'open') throw conflict('correction.problem.meetingFirst')
}

/**
 * Reopens a noted or deferred item, making it the item under discussion.
 * @throws Refusal conflict
 */
export async function reopenAgendaItem(
  tx: Tx,
  meetingId: string,
  id: string,
  {reason, version}: Reopening,
): Promise<void> {
  const {row, room} = await lockMeetingWithAttendance(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, id, version)
  await assertMinutesUnconfirmed(tx, meetingId)
  requireItemReopenable({row, item})
  if ((await listAllAgendaItems(tx.db, meetingId)).some(({state}) => state === 'open'))
    throw conflict('room.problem.anotherOpen')
  await agendaItems.change(tx, item, {state: 'open', closedAt: null, ...clearedItemAttendance}, 'reopened', {reason})
  await undoItemCarryOver(tx, item, room.seats, reason)
}

/**
 * Undoes a meeting's end, failure or cancellation, restoring its attendance and undecided items.
 * Sent minutes return to draft. The menu offers this only for a failed or cancelled meeting, but the API's operation
 * `POST /meetings/:id/reopening` also reopens a meeting that has ended.
 * @throws Refusal conflict
 */
export const meetingEndWithdrawal = meetings.withdrawal({
  action: 'edit',
  async apply(tx, {id}, {reason}: ReasonOnlyInput, {deps}) {
    const {row, room} = await lockMeetingWithAttendance(tx, id)
    assertMeetingReopenable(row)
    await assertMinutesUnconfirmed(tx, id)
    await assertMayMeet(tx, row)
    const state = row.openedAt ? 'open' : row.noticeSentOn ? 'called' : 'draft'
    await meetings.change(tx, row, {state, endedAt: null, endedReason: null}, 'reopened', {reason})
    for (const stay of room.stays)
      if (stay.leftAt === row.endedAt) await attendancePeriods.update(tx, stay, {leftAt: null})
    for (const item of await listAllAgendaItems(tx.db, id)) {
      // Reopen only the agenda items that were deferred automatically because the meeting ended. Items that the
      // committee chose to defer stay deferred.
      if (item.state !== 'deferred' || (item.openedAt !== null && item.closedAt !== row.endedAt)) continue
      await agendaItems.change(tx, item, {state: 'waiting', openedAt: null, closedAt: null}, 'reopened', {reason})
      await undoItemCarryOver(tx, item, room.seats, reason)
    }
    const minutes = await visibleMinutes(tx.db, tx.ability, id)
    if (minutes?.state === 'sent')
      await minutesEntity.change(tx, minutes, {state: 'draft', sentOn: null, document: null}, 'reopened', {reason})
    if (row.state === 'cancelled' && state === 'called')
      await reissueMeetingNotice(tx, deps, row, {on: tx.today, reason})
  },
})

async function assertMayMeet({db}: Tx, row: MeetingTable): Promise<void> {
  const recall = await findReconvenedMeeting(db, row.id)
  if (recall) throw buildConflictRefusal('correction.problem.recalled', recall)
  if (row.state !== 'cancelled') return
  // A meeting that was reconvened after an earlier meeting lacked a quorum needs fewer members. It can therefore be
  // reopened only if the earlier meeting is still recorded as having lacked a quorum.
  if (row.recallOf && (await meetingById(db, row.recallOf))?.state !== 'failed')
    throw conflict('correction.problem.nothingToRepeat')
}

/**
 * Undoes the carrying over of one agenda item to a later meeting. The item on the later agenda is marked as withdrawn
 * and detached from the original. It is not deleted, because that would renumber an agenda that members may already
 * have.
 * @throws Refusal conflict: the later meeting has opened the item, or has ended
 */
export async function undoItemCarryOver(tx: Tx, item: AgendaItemTable, seats: readonly Seat[], reason?: string) {
  for (const {id, meetingId} of await listCarryOverTargets(tx.db, item.id)) {
    const {state, number, year} = await meetings.locked(tx, meetingId, null)
    const later = await agendaItems.locked(tx, id, null)
    if (later.openedAt !== null) throw buildConflictRefusal('correction.problem.takenUp', {number, year})
    if (later.state !== 'withdrawn') {
      if (state === 'ended') throw buildConflictRefusal('correction.problem.laterFirst', {number, year})
      await undoItemCarryOver(tx, later, seats, reason)
      await markAgendaItemWithdrawn(tx, later, {reason, isAutomatic: true})
    }
    await agendaItems.update(tx, await agendaItems.locked(tx, id, null), {carriedFrom: null})
    await moveItemCopies(tx.db, id, item)
    await carryOverNotesAndQuestions(tx, id, item.id, 'all')
    // Copy the parties and recusals from the later agenda item back to the reopened one. Anyone who was recused at the
    // later meeting then stays recused.
    const people = await listAgendaItemParties(tx.db, [id])
    const before = {parties: joinPartyNames(await listAgendaItemParties(tx.db, [item.id]))}
    if (before.parties !== joinPartyNames(people)) {
      await setAgendaItemParties(tx.db, item.id, people)
      agendaItems.tell(tx, item, 'changed', {before, after: {parties: joinPartyNames(people)}})
    }
    await copyRecusals(tx, later, item, seats)
    await invalidateAllAbilities(tx)
  }
}
