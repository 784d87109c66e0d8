// Who is in the room, who presides, and whether there is a quorum at this moment and for this item.

import {readJson} from '#lib'
import {isRecusalActive} from '../agenda/recusal.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingSubject, qualifiesForReducedQuorum} from '../meeting/meeting.ts'
import {calculateQuorum} from '../meeting/procedure.ts'
import type {Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable, AttendanceTable, MeetingTable, RecusalTable} from '../tables.ts'

export type RoomAttendance = {seats: readonly Seat[]; stays: readonly AttendanceTable[]; recalled: boolean}

type Exclusion = Pick<RecusalTable, 'memberId' | 'kept' | 'liftedAt'>

export const isStillPresent = ({leftAt}: Pick<AttendanceTable, 'leftAt'>): boolean => leftAt === null

export const listAbsentSeats = ({seats, stays}: RoomAttendance): Seat[] =>
  seats.filter(({id}) => !stays.some((stay) => stay.memberId === id && isStillPresent(stay)))

export const hasReducedQuorum = (
  row: Pick<MeetingRow, 'heldOn' | 'recallStated' | 'failedOn' | 'committeeKind'>,
): boolean => qualifiesForReducedQuorum(row, committeeRequirementsOn(row.committeeKind, row.heldOn))

/**
 * Returns a meeting's attendance as it was at the time `at`. It includes everyone who had arrived and had not yet left
 * by then.
 */
export const getAttendanceAtTime = <R extends RoomAttendance>(room: R, at: string): R => ({
  ...room,
  stays: room.stays
    .filter(({arrivedAt, leftAt}) => arrivedAt <= at && (leftAt === null || leftAt >= at))
    .map((stay) => ({...stay, leftAt: null})),
})

/**
 * Returns the attendance at the start of a meeting that has ended, or at the moment a meeting was abandoned. Returns
 * null for any other meeting.
 */
export function attendanceOfFinishedMeeting<R extends RoomAttendance>(
  room: R,
  {state, openedAt, endedAt}: Pick<MeetingTable, 'state' | 'openedAt' | 'endedAt'>,
): {at: string; room: R} | null {
  const at = state === 'ended' ? openedAt : state === 'failed' ? endedAt : null
  if (at === null) return null
  return {at, room: getAttendanceAtTime(room, at)}
}

/**
 * Summarises a member's attendance: whether they came, online or through a substitute, and any late arrival or early
 * departure.
 */
export function summarizeMemberAttendance(
  stays: readonly AttendanceTable[],
  memberId: string,
  {openedAt, endedAt}: Pick<MeetingTable, 'openedAt' | 'endedAt'>,
) {
  const own = stays.filter((stay) => stay.memberId === memberId)
  const first = own.find(({leftAt}) => leftAt === null || leftAt > (openedAt ?? ''))
  const leftAt = own.at(-1)?.leftAt ?? null
  return {
    came: own.length > 0,
    isOnline: own.length > 0 && own.every(({online}) => online === 1),
    substitute: own.find(({substitute}) => substitute !== null)?.substitute ?? null,
    cameLateAt: first && openedAt !== null && first.arrivedAt > openedAt ? first.arrivedAt : null,
    leftEarlyAt: leftAt === endedAt ? null : leftAt,
  }
}

/**
 * Calculates the quorum for an item with the given recusals. Without recusals, the result is the quorum of the meeting
 * as a whole.
 */
export function calculateRoomQuorum({seats, stays, recalled}: RoomAttendance, recusals: readonly Exclusion[] = []) {
  return calculateQuorum({
    members: seats.filter(({counts}) => counts).map(({id}) => id),
    present: new Set(stays.filter(isStillPresent).map(({memberId}) => memberId)),
    recused: new Set(recusals.filter(isRecusalActive).map(({memberId}) => memberId)),
    recalled,
  })
}

/** Members who are in the room and not recused. */
export function listParticipants({seats, stays}: RoomAttendance, recusals: readonly Exclusion[]): Seat[] {
  const present = new Set(stays.filter(isStillPresent).map(({memberId}) => memberId))
  const out = new Set(recusals.filter(isRecusalActive).map(({memberId}) => memberId))
  return seats.filter(({id, counts}) => counts && present.has(id) && !out.has(id))
}

type ClosedItem = Pick<AgendaItemTable, 'id' | 'closedAt' | 'absentees'>

export const parseItemAbsenteeIds = ({absentees}: Pick<AgendaItemTable, 'absentees'>): string[] | null =>
  absentees ? readJson(absentees) : null

/** Returns the attendance during an item: as the secretary stated it, or else as it was when the item was closed. */
export function attendanceDuringItem<R extends RoomAttendance>(room: R, item: ClosedItem): R {
  const absentees = parseItemAbsenteeIds(item)
  if (absentees === null) return item.closedAt === null ? room : getAttendanceAtTime(room, item.closedAt)
  const stays = room.stays.filter(({memberId}) => !absentees.includes(memberId))
  return {...room, stays: stays.map((stay) => ({...stay, leftAt: null}))}
}

/** Members who took part in an item until it was closed. */
export const listClosedItemParticipants = (
  room: RoomAttendance,
  item: ClosedItem,
  recusals: readonly RecusalTable[],
): Seat[] =>
  item.closedAt === null
    ? []
    : listParticipants(
        attendanceDuringItem(room, item),
        recusals.filter(({itemId}) => itemId === item.id),
      )

/** The items that the meeting took up, in the order in which it took them. */
export function sortByDiscussionOrder<Item extends Pick<AgendaItemTable, 'openedAt' | 'orderTaken'>>(
  items: readonly Item[],
) {
  const place = ({orderTaken}: Item) => orderTaken ?? Number.MAX_SAFE_INTEGER
  return items
    .filter(({openedAt}) => openedAt !== null)
    .sort((a, b) => place(a) - place(b) || String(a.openedAt).localeCompare(String(b.openedAt)))
}

/**
 * Finds who presides among the participants: the chair, or else the vice-chair, or else the member whom the others
 * elected (Administrative Procedure Act, s.81). Returns null if that election has not taken place yet.
 */
export function findPresider(
  participants: readonly Seat[],
  {presiderId}: Pick<MeetingTable, 'presiderId'>,
): Seat | null {
  const of = (capacity: string) => participants.find((seat) => seat.capacity === capacity)
  return of('chair') ?? of('vice-chair') ?? participants.find(({id}) => id === presiderId) ?? null
}

type PresiderChoice = Pick<MeetingTable, 'presiderId'>

/**
 * Finds who presides over an open item. A member chosen for this item alone takes precedence over the member chosen for
 * the meeting.
 */
export const findOpenItemPresider = (
  participants: readonly Seat[],
  item: PresiderChoice | null,
  meeting: PresiderChoice,
): Seat | null => (item && findPresider(participants, item)) ?? findPresider(participants, meeting)

type MeetingProceedings = RoomAttendance & {
  row: Pick<MeetingTable, 'presiderId' | 'openedAt' | 'endedAt'>
  items: readonly AgendaItemTable[]
  recusals: readonly RecusalTable[]
}

/** Who presided when the meeting began. */
export function findPresiderAtMeetingStart(meeting: MeetingProceedings): Seat | null {
  const participants = listParticipants(getAttendanceAtTime(meeting, meeting.row.openedAt ?? ''), [])
  const hasRecusal = (id: string) => meeting.recusals.some((each) => each.itemId === id && isRecusalActive(each))
  // When a meeting is recorded live, each election of a presiding member overwrites the previous one on the meeting's
  // row. The member who presided at the start is therefore read from the first agenda item discussed.
  const first = sortByDiscussionOrder(meeting.items).find(
    ({id, presiderId, absentees}) => presiderId && !absentees && !hasRecusal(id),
  )
  return findPresider(participants, first ?? meeting.row)
}

/** Finds who presided over an item that the meeting considered, among the item's `participants`. */
export function findPastItemPresider(
  participants: readonly Seat[],
  item: AgendaItemTable,
  row: MeetingProceedings['row'],
): Seat | null {
  if (item.absentees) return findPresider(participants, item)
  const isCutOff = item.closedAt === null || item.closedAt === row.endedAt
  return isCutOff || (!item.presiderId && item.state === 'decided')
    ? findOpenItemPresider(participants, item, row)
    : findPresider(participants, item)
}

/**
 * Whether an unfinished agenda item moves to the next meeting when its own meeting ends. There are two exceptions among
 * items that were never reached. An announcement is simply dropped, and a confirmation of minutes is added to the next
 * agenda automatically anyway.
 */
export const isDeferredAtMeetingEnd = ({
  state,
  part,
  sourceSubject,
}: Pick<AgendaItemTable, 'state' | 'part' | 'sourceSubject'>) =>
  state === 'open' || (state === 'waiting' && part !== 1 && sourceSubject !== meetingSubject)

/**
 * Returns the IDs of the agenda item that was closed last and of the current item. The current item is the one under
 * discussion, or else the next one waiting. A waiting item is not marked as discussed until something is recorded for
 * it, so the minutes never report an item that the meeting did not reach.
 */
export function findLastAndCurrentItemIds(
  meeting: Pick<MeetingTable, 'state'>,
  agenda: readonly Pick<AgendaItemTable, 'id' | 'state' | 'closedAt'>[],
): {lastId: string | null; currentId: string | null} {
  if (meeting.state !== 'open') return {lastId: null, currentId: null}
  const closed = agenda.filter(({closedAt}) => closedAt !== null)
  const last = closed.sort((a, b) => String(a.closedAt).localeCompare(String(b.closedAt))).at(-1)
  const ahead = [...agenda.slice(last ? agenda.indexOf(last) : 0), ...agenda]
  const current = agenda.find(({state}) => state === 'open') ?? ahead.find(({state}) => state === 'waiting')
  return {lastId: last?.id ?? null, currentId: current?.id ?? null}
}
