// Undoes the closing of an agenda item, and the end, failure or cancellation of a meeting.
import type {Reasoned, Tx} from '#core'
import {conflict} from '#lib'
import {renewAbilities} from '#services/accounts'
import {editableItem, namesOf, withdraw} from '../agenda/agenda-item.actions.ts'
import {allItems, items, partiesOf, setParties} from '../agenda/agenda-item.store.ts'
import {carryNotesAndQuestions} from '../agenda/carry-over.ts'
import {moveCopies} from '../agenda/item-copy.store.ts'
import {copyRecusals} from '../agenda/recusal-finding.ts'
import {committeeOf, meetingById, meetings} from '../meeting/meeting.store.ts'
import {callAgain} from '../meeting/notice.actions.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {allMinutes, visibleMinutes} from '../minutes/minutes.store.ts'
import {stays} from '../room/attendance.store.ts'
import {assertUnconfirmed, whoIsInRoom} from '../room/item-in-room.actions.ts'
import {refused, roomOf} from '../room/room.actions.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {carriedOnFrom, recallOf} from './correction.store.ts'
import {isReopenable, wasClosedWithoutVote} from './correction.ts'

type Reopening = {reason: string; version: number}

/**
 * Asserts that a meeting is over and was not recorded from paper.
 * @throws Refusal conflict
 */
export function requireReopenable(row: MeetingTable): void {
  if (!isReopenable(row)) throw conflict('correction.problem.notOver')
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
export async function reopenItem(tx: Tx, meetingId: string, id: string, {reason, version}: Reopening): Promise<void> {
  const {row, room} = await roomOf(tx, meetingId)
  const item = await editableItem(tx, meetingId, id, version)
  await assertUnconfirmed(tx, meetingId)
  requireItemReopenable({row, item})
  if ((await allItems(tx.db, meetingId)).some(({state}) => state === 'open')) throw conflict('room.problem.anotherOpen')
  await items.change(tx, item, {state: 'open', closedAt: null, ...whoIsInRoom}, 'reopened', {reason})
  await carryBack(tx, item, room.seats, reason)
}

/**
 * Undoes a meeting's end, failure or cancellation, restoring its attendance and undecided items.
 * @throws Refusal conflict
 */
export const endingWithdrawal = meetings.withdrawal({
  action: 'edit',
  async apply(tx, {id}, {reason}: Reasoned, {deps}) {
    const {row, room} = await roomOf(tx, id)
    requireReopenable(row)
    await assertUnconfirmed(tx, id)
    await assertMayMeet(tx, row)
    const state = row.openedAt ? 'open' : row.noticeSentOn ? 'called' : 'draft'
    await meetings.change(tx, row, {state, endedAt: null, endedReason: null}, 'reopened', {reason})
    for (const stay of room.stays) if (stay.leftAt === row.endedAt) await stays.update(tx, stay, {leftAt: null})
    for (const item of await allItems(tx.db, id)) {
      // Items that the meeting deliberately deferred stay deferred.
      if (item.state !== 'deferred' || (item.openedAt !== null && item.closedAt !== row.endedAt)) continue
      await items.change(tx, item, {state: 'waiting', openedAt: null, closedAt: null}, 'reopened', {reason})
      await carryBack(tx, item, room.seats, reason)
    }
    const minutes = await visibleMinutes(tx.db, tx.ability, id)
    if (minutes?.state === 'sent')
      await allMinutes.change(tx, minutes, {state: 'draft', sentOn: null, document: null}, 'reopened', {reason})
    if (row.state === 'cancelled' && state === 'called') await callAgain(tx, deps, row, {on: tx.today, reason})
  },
})

async function assertMayMeet({db}: Tx, row: MeetingTable): Promise<void> {
  const recall = await recallOf(db, row.id)
  if (recall) throw refused('correction.problem.recalled', recall)
  if (row.state !== 'cancelled') return
  // A reconvened meeting has a smaller quorum, so it can be restored only while the original meeting still counts as
  // failed.
  if (row.recallOf && (await meetingById(db, row.recallOf))?.state !== 'failed')
    throw conflict('correction.problem.nothingToRepeat')
  const {closedOn} = await committeeOf(db, row.committeeId)
  if (closedOn !== null && closedOn <= row.heldOn) throw refused('meeting.problem.committeeClosed', {day: closedOn})
}

/**
 * Undoes `carryOverAgendaItems` for one item. The later item is withdrawn and unlinked instead of deleted, so that the
 * item numbers which members have stay valid.
 * @throws Refusal conflict: a later meeting has opened the item, or has ended
 */
export async function carryBack(tx: Tx, item: AgendaItemTable, seats: readonly Seat[], reason?: string) {
  for (const {id, meetingId} of await carriedOnFrom(tx.db, item.id)) {
    const {state, number, year} = await meetings.locked(tx, meetingId, null)
    const later = await items.locked(tx, id, null)
    if (later.openedAt !== null) throw refused('correction.problem.takenUp', {number, year})
    if (later.state !== 'withdrawn') {
      if (state === 'ended') throw refused('correction.problem.laterFirst', {number, year})
      await carryBack(tx, later, seats, reason)
      await withdraw(tx, later, reason)
    }
    await items.update(tx, await items.locked(tx, id, null), {carriedFrom: null})
    await moveCopies(tx.db, id, item)
    await carryNotesAndQuestions(tx, id, item.id, 'all')
    // Copies the later item's parties and recusals back, so that everyone recused from it stays recused.
    const people = await partiesOf(tx.db, [id])
    const before = {parties: namesOf(await partiesOf(tx.db, [item.id]))}
    if (before.parties !== namesOf(people)) {
      await setParties(tx.db, item.id, people)
      items.tell(tx, item, 'changed', {before, after: {parties: namesOf(people)}})
    }
    await copyRecusals(tx, later, item, seats)
    await renewAbilities(tx)
  }
}
