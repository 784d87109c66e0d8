// The actions and form fields for recording a meeting live in the meeting room.
import type {Tx} from '#core'
import {conflict, invalidField, orNotFound, Refusal} from '#lib'
import {field, type Input} from '#web'
import {agendaItems, listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {carryOverAgendaItems} from '../agenda/carry-over.ts'
import {addUnconfirmedMinutesToAgendas} from '../agenda/confirmation-item.ts'
import {listItemRecusals} from '../agenda/recusal.store.ts'
import {userEnteredRecusalTypes} from '../agenda/recusal.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {findNextMeeting, type MeetingRow, meetings, visibleMeeting} from '../meeting/meeting.store.ts'
import {recusalGrounds} from '../meeting/procedure.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'
import {attendancePeriods, endAttendancePeriods, listMeetingAttendance} from './attendance.store.ts'
import {
  calculateRoomQuorum,
  findPresider,
  hasReducedQuorum,
  isDeferredAtMeetingEnd,
  isStillPresent,
  listAbsentSeats,
  listParticipants,
  type RoomAttendance,
} from './sitting.ts'

export const recusalFields = {
  memberId: field.reference({label: 'room.recuse.member'}),
  way: field.radios(userEnteredRecusalTypes, 'room.way', {label: 'room.recuse.way'}),
  ground: field.select(recusalGrounds, 'meeting.ground', {label: 'room.recuse.ground'}),
  note: field.textarea(2000, {label: 'room.recuse.note', optional: true}),
  keepVotesFor: field.integer(0, 200, {
    label: 'room.recuse.keepVotesFor',
    help: 'room.recuse.keepVotesForHelp',
    optional: true,
  }),
}
export type RecusalInput = Input<typeof recusalFields>

export const buildConflictRefusal = (key: string, values: Record<string, string | number>) =>
  new Refusal('conflict', {key, values})

/**
 * Locks the meeting and loads its seats and attendance. The lock serialises two secretaries who act at the same time.
 */
export async function lockMeetingWithAttendance(tx: Tx, id: string): Promise<{row: MeetingRow; room: RoomAttendance}> {
  await meetings.lockForUpdate(tx, id, 'edit', null)
  const row = orNotFound(await visibleMeeting(tx.db, tx.ability, id))
  const stays = await listMeetingAttendance(tx.db, id)
  const attendeeIds = stays.map(({memberId}) => memberId)
  const seats = await listSeatsOnDate(tx.db, row.committeeId, row.heldOn, attendeeIds)
  return {row, room: {seats, stays, recalled: hasReducedQuorum(row)}}
}

/**
 * Checks that the meeting can be held now.
 * @throws Refusal conflict: no notice was sent, its date is in the future, or the meeting is over
 */
export function assertMeetingCanBeHeld({state, heldOn}: MeetingRow, today: string): void {
  if (state === 'draft') throw conflict('meeting.problem.notCalled')
  if (state !== 'called' && state !== 'open') throw conflict('meeting.problem.over')
  if (heldOn > today) throw buildConflictRefusal('meeting.problem.notToday', {day: heldOn})
}

type Arrival = {substitute?: string | null; online?: boolean}

/**
 * Records the arrival of a member or a substitute.
 * @throws Refusal conflict: the member or a substitute is already present, or the committee allows no substitutes
 */
export async function recordMemberArrival(
  tx: Tx,
  id: string,
  memberId: string,
  {substitute = null, online = false}: Arrival = {},
) {
  const {row, room} = await lockMeetingWithAttendance(tx, id)
  assertMeetingCanBeHeld(row, tx.today)
  const seat = orNotFound(room.seats.find((each) => each.id === memberId))
  const there = room.stays.find((stay) => stay.memberId === memberId && isStillPresent(stay))
  if (there?.substitute)
    throw buildConflictRefusal('room.problem.substituteThere', {name: seat.name, substitute: there.substitute})
  if (there && substitute !== null) throw buildConflictRefusal('room.problem.sitsHimself', {name: seat.name})
  if (there) throw buildConflictRefusal('room.problem.thereAlready', {name: seat.name, at: there.arrivedAt})
  if (substitute !== null && !committeeRequirementsOn(row.committeeKind, row.heldOn).substitutes)
    throw conflict('meeting.problem.noSubstitutes')
  if (online && row.electronic !== 1) throw conflict('correction.problem.notElectronic')
  const payload = {unitId: row.unitId, after: {name: substitute ?? seat.name}}
  const stay = {meetingId: id, memberId, arrivedAt: tx.now, substitute, online: online ? 1 : null} as const
  await attendancePeriods.add(tx, stay, 'arrived', payload)
}

/** Records the arrival of several members. Members whom a colleague has recorded meanwhile are skipped. */
export async function recordMemberArrivals(tx: Tx, id: string, memberIds: readonly string[]): Promise<void> {
  const {room} = await lockMeetingWithAttendance(tx, id)
  if (!memberIds.every((memberId) => room.seats.some((seat) => seat.id === memberId)))
    throw invalidField('memberIds', 'form.choiceRequired')
  for (const seat of listAbsentSeats(room)) if (memberIds.includes(seat.id)) await recordMemberArrival(tx, id, seat.id)
}

/**
 * Records that a member left the room.
 * @throws Refusal conflict: the member is not in the room
 */
export async function recordMemberDeparture(tx: Tx, id: string, memberId: string): Promise<void> {
  const {row, room} = await lockMeetingWithAttendance(tx, id)
  assertMeetingCanBeHeld(row, tx.today)
  const seat = orNotFound(room.seats.find((each) => each.id === memberId))
  const stay = room.stays.find((each) => each.memberId === memberId && isStillPresent(each))
  if (!stay) throw buildConflictRefusal('room.problem.notThere', {name: seat.name})
  const payload = {unitId: row.unitId, after: {name: stay.substitute ?? seat.name}}
  await attendancePeriods.change(tx, stay, {leftAt: tx.now}, 'left', payload)
}

/**
 * Starts the meeting.
 * @throws Refusal conflict: there is no quorum, or the meeting is already open or cannot be held today
 */
export async function openMeeting(tx: Tx, id: string): Promise<void> {
  const {row, room} = await lockMeetingWithAttendance(tx, id)
  if (row.state === 'open') throw conflict('room.problem.openAlready')
  assertMeetingCanBeHeld(row, tx.today)
  const {holds, present, needed, entitled: members} = calculateRoomQuorum(room)
  if (!holds) throw buildConflictRefusal('room.problem.noQuorum', {present, needed})
  const hours = row.heldOn < tx.today ? 'typed-later' : null
  await meetings.change(tx, row, {state: 'open', openedAt: tx.now, hours, members, present}, 'opened')
}

/**
 * Records the member who was elected to preside because neither the chair nor the vice-chair takes part. If the usual
 * presider is present but recused from the item under discussion, the election applies to that item only.
 */
export async function recordElectedPresider(tx: Tx, id: string, memberId: string): Promise<void> {
  const {row, room} = await lockMeetingWithAttendance(tx, id)
  assertMeetingCanBeHeld(row, tx.today)
  const open = (await listAllAgendaItems(tx.db, id)).find(({state}) => state === 'open')
  const there = listParticipants(room, open ? await listItemRecusals(tx.db, [open.id]) : [])
  if (there.some(({capacity}) => capacity === 'chair' || capacity === 'vice-chair'))
    throw conflict('room.problem.chairThere')
  const seat = there.find((each) => each.id === memberId)
  if (!seat) throw invalidField('memberId', 'room.problem.chooseThere')
  const named = {after: {name: seat.name}}
  const presider = findPresider(listParticipants(room, []), row)
  if (open && presider && !there.includes(presider)) {
    await agendaItems.update(tx, open, {presiderId: memberId})
    meetings.tell(tx, row, 'presider-chosen', named)
  } else await meetings.change(tx, row, {presiderId: memberId}, 'presider-chosen', named)
}

/** Defers the items left undecided. They go on the next agenda as soon as there is one. @returns how many there are */
export async function deferUndecidedItems(tx: Tx, row: MeetingTable, endedAt = tx.now): Promise<number> {
  const isUnheard = ({part, state}: AgendaItemTable) => row.openedAt === null && part === 1 && state === 'waiting'
  const left = (await listAllAgendaItems(tx.db, row.id)).filter(
    (item) => isDeferredAtMeetingEnd(item) || isUnheard(item),
  )
  for (const item of left)
    await agendaItems.change(tx, item, {state: 'deferred', closedAt: endedAt}, 'deferred', {
      before: {title: item.title},
    })
  const next = await findNextMeeting(tx.db, row)
  if (next) await carryOverAgendaItems(tx, next, left)
  return left.length
}

/** Closes the meeting and records that everybody left. @returns the number of items deferred to the next one */
export async function endMeeting(tx: Tx, id: string): Promise<number> {
  const {row, room} = await lockMeetingWithAttendance(tx, id)
  if (row.state !== 'open') throw conflict(row.state === 'called' ? 'room.problem.notOpen' : 'meeting.problem.over')
  const left = await deferUndecidedItems(tx, row)
  await recordAllDepartures(tx, room)
  await meetings.change(tx, row, {state: 'ended', endedAt: tx.now}, 'ended')
  await addUnconfirmedMinutesToAgendas(tx, row)
  return left
}

async function recordAllDepartures(tx: Tx, room: RoomAttendance): Promise<void> {
  const there = room.stays.filter(isStillPresent).map(({id}) => id)
  if (there.length > 0) await endAttendancePeriods(tx.db, there, tx.now)
}

/**
 * Abandons a meeting for lack of a quorum, after which it can be reconvened.
 * @throws Refusal conflict: there is a quorum
 */
export async function abandonMeetingWithoutQuorum(tx: Tx, id: string): Promise<void> {
  const {row, room} = await lockMeetingWithAttendance(tx, id)
  assertMeetingCanBeHeld(row, tx.today)
  if (row.state === 'open') throw conflict('room.problem.endInstead')
  const {holds, present, needed} = calculateRoomQuorum(room)
  if (holds) throw buildConflictRefusal('room.problem.quorumThere', {present, needed})
  await deferUndecidedItems(tx, row)
  await recordAllDepartures(tx, room)
  await meetings.change(tx, row, {state: 'failed', endedAt: tx.now}, 'failed')
}
