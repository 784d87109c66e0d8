// Builds the initial values of the form for a meeting's proceedings. Fields show what has already been recorded, or
// else a suggested value.
import {hash} from 'node:crypto'
import {translator} from '#core'
import {pluckIds, readJson} from '#lib'
import {bangkokDateTime} from '#thai'
import {field} from '#web'
import {isRecusalActive} from '../agenda/recusal.ts'
import {wasRecordedLiveAtMeeting} from '../meeting/meeting.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {defaultResolutionText} from '../resolution/resolution.page.ts'
import {
  attendanceDuringItem,
  findPastItemPresider,
  findPresiderAtMeetingStart,
  listParticipants,
  sortByDiscussionOrder,
  summarizeMemberAttendance,
} from '../room/sitting.ts'
import type {AgendaItemTable} from '../tables.ts'
import {buildRecusalChallengeBallotRows} from './challenges.ts'
import type {ProceedingsDraft} from './draft.store.ts'
import {itemAbsenceKey} from './proceedings.fields.ts'
import type {Proceedings} from './proceedings.store.ts'
import {getRecordedAgendaItemOutcome} from './proceedings.ts'

export type ProceedingsFormValues = ProceedingsDraft['values']

const clockTime = (instant: string): string => bangkokDateTime(instant).slice(11)

/** Converts the values of one form row to strings, keyed by the full field names of the row `key`. */
const rowValues = (
  key: string,
  values: Record<string, string | number | string[] | null | undefined>,
): ProceedingsFormValues =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      field.rowField(name, key),
      Array.isArray(value) ? value : String(value ?? ''),
    ]),
  )

/**
 * Returns the presider's seat ID if the members had to choose the presider. Returns null for a chair or vice-chair, who
 * presides without being chosen.
 */
const chosenPresiderId = (seat: Seat | null) =>
  seat && !['chair', 'vice-chair'].includes(seat.capacity) ? seat.id : null

const meetingPresiderId = (proceedings: Proceedings) =>
  proceedings.items.some(({absentees}) => absentees)
    ? proceedings.row.presiderId
    : chosenPresiderId(findPresiderAtMeetingStart(proceedings))

/**
 * Returns the form values for the meeting as a whole, such as its times, place and presider. A start or end time is
 * left blank if it was recorded on another day, because it then shows only when the data was entered.
 */
function meetingValues(proceedings: Proceedings): ProceedingsFormValues {
  const {row, minutes} = proceedings
  const timeOf = (at: string | null) => (at && wasRecordedLiveAtMeeting(row, at) ? clockTime(at) : '')
  return {
    opened: timeOf(row.openedAt),
    ended: timeOf(row.endedAt),
    place: row.place ?? '',
    electronic: row.electronic === 1 ? 'yes' : '',
    controls: readJson(row.electronicControls ?? '[]'),
    presider: meetingPresiderId(proceedings) ?? '',
    guests: minutes?.guests ?? '',
    takenBy: minutes?.takenBy ?? '',
    ...(minutes && {
      opening: minutes.opening ?? '',
      closing: minutes.closing ?? '',
      checkedBy: minutes.checkedBy ?? '',
    }),
  }
}

/**
 * Returns the times at which a member arrived late and left early. A time is null if the stored timestamp is only the
 * moment of data entry, for example because the meeting was typed in on a later day.
 */
export function recordedAttendanceTimes({row, stays}: Proceedings, memberId: string) {
  const {cameLateAt, leftEarlyAt} = summarizeMemberAttendance(stays, memberId, row)
  const timeOf = (at: string | null) =>
    at && row.openedAt && !row.hours && wasRecordedLiveAtMeeting(row, at) ? clockTime(at) : null
  return {arrived: timeOf(cameLateAt), left: timeOf(leftEarlyAt)}
}

function memberValues(proceedings: Proceedings, {id}: Seat): ProceedingsFormValues {
  const {row, stays, replies} = proceedings
  const {came, isOnline, substitute} = summarizeMemberAttendance(stays, id, row)
  const isKnownAbsent = row.state !== 'called'
  return rowValues(id, {
    attendance: came ? (isOnline ? 'online' : 'room') : isKnownAbsent ? 'absent' : null,
    absence: replies.find(({memberId}) => memberId === id)?.reason,
    substitute,
    ...recordedAttendanceTimes(proceedings, id),
  })
}

/**
 * Numbers the items in the order in which they were discussed. An item that was not discussed keeps its position on the
 * agenda.
 */
export function numberItemsByDiscussionOrder({row, items}: Pick<Proceedings, 'row' | 'items'>): Map<string, number> {
  const agenda = items.filter(({state}) => state !== 'withdrawn')
  const numbers = new Map(agenda.map(({id}, index) => [id, index + 1]))
  const takenPlaces = agenda.flatMap(({openedAt}, index) => (openedAt === null ? [] : [index + 1]))
  if (row.hours !== 'typed-later')
    for (const [index, {id}] of sortByDiscussionOrder(agenda).entries()) numbers.set(id, takenPlaces[index] ?? 0)
  for (const {id, orderTaken} of agenda) if (orderTaken) numbers.set(id, orderTaken)
  return numbers
}

/**
 * Returns the members who were out of the room during an agenda item, and the member who was elected to preside over it
 * in the chair's absence. No absentees are returned until the item is closed.
 */
export function recordedItemAttendance(
  room: Pick<Proceedings, 'row' | 'seats' | 'stays' | 'recalled' | 'recusals'>,
  item: AgendaItemTable,
) {
  if (item.openedAt === null || item.closedAt === null) return {absentees: [], presiderId: item.presiderId}
  const during = attendanceDuringItem(room, item)
  const recusals = room.recusals.filter(({itemId}) => itemId === item.id)
  const came = [...new Set(room.stays.map(({memberId}) => memberId))]
  return {
    absentees: came.filter((id) => !during.stays.some(({memberId}) => memberId === id)),
    presiderId: chosenPresiderId(findPastItemPresider(listParticipants(during, recusals), item, room.row)),
  }
}

function itemValues(proceedings: Proceedings, item: AgendaItemTable): ProceedingsFormValues {
  const {row, seats, recusals, resolutions, ballots} = proceedings
  const resolution = resolutions.find(({itemId}) => itemId === item.id)
  const isByName = resolution?.way === 'by-name'
  const isCounted = resolution !== undefined && resolution.way !== 'assent'
  const whoVoted = (choice: string) =>
    ballots.flatMap((it) => (isByName && it.resolutionId === resolution.id && it.choice === choice ? it.memberId : []))
  const {absentees, presiderId} = recordedItemAttendance(proceedings, item)
  const away = seats
    .filter(({counts}) => counts)
    .map(({id}) => {
      const recusal = recusals.find((each) => each.itemId === item.id && each.memberId === id && isRecusalActive(each))
      return rowValues(itemAbsenceKey(item.id, id), {away: recusal?.ground ?? (absentees.includes(id) ? 'out' : null)})
    })
  const own = rowValues(item.id, {
    outcome: getRecordedAgendaItemOutcome(item, resolution, row),
    ...(proceedings.minutes && {title: item.title, background: item.background, proposal: item.proposal}),
    discussion: item.discussion,
    text: resolution?.text,
    way: isCounted ? resolution.way : 'show',
    for: isCounted && !isByName ? resolution.votesFor : null,
    against: isCounted && !isByName ? resolution.votesAgainst : null,
    abstained: isCounted && !isByName ? resolution.abstained : null,
    opponents: whoVoted('against'),
    abstainers: whoVoted('abstain'),
    casting: resolution?.casting,
    instead: resolution?.instead,
    presider: presiderId === meetingPresiderId(proceedings) ? null : presiderId,
  })
  const challenges = buildRecusalChallengeBallotRows(proceedings, item.id).map(({key, recusal}) =>
    rowValues(key, {
      challenged: recusal?.memberId,
      challengeGround: recusal?.ground,
      keepVotesFor: recusal?.keepVotesFor,
    }),
  )
  return Object.assign(own, ...away, ...challenges)
}

/** Returns the form values for what is already recorded about the meeting and the given items. */
function recordedValues(proceedings: Proceedings, items: readonly AgendaItemTable[]): ProceedingsFormValues {
  const order = numberItemsByDiscussionOrder(proceedings)
  return Object.assign(
    meetingValues(proceedings),
    ...proceedings.seats.map((seat) => memberValues(proceedings, seat)),
    ...items.map((item) => ({...itemValues(proceedings, item), ...rowValues(item.id, {order: order.get(item.id)})})),
  )
}

/**
 * Returns the initial values of the proceedings form. Where nothing is recorded, the start time defaults from the
 * invitation, attendance from the replies, and resolutions from the agenda.
 */
export function initialProceedingsValues(proceedings: Proceedings, typistName: string): ProceedingsFormValues {
  const {row, editable, replies, stays} = proceedings
  const values = recordedValues(proceedings, editable)
  values.opened ||= row.startsAt
  values.takenBy ||= typistName
  if (row.state === 'called' && stays.length === 0)
    for (const {memberId, answer, substitute} of replies)
      Object.assign(values, rowValues(memberId, {attendance: answer === 'cannot' ? 'absent' : 'room', substitute}))
  for (const item of editable) values[field.rowField('text', item.id)] ||= defaultResolutionText(item, translator('th'))
  return values
}

/**
 * Calculates a version number for the proceedings form, to detect concurrent edits. The form covers many database rows,
 * so the number is derived from all the recorded values. Agenda items with nothing recorded are ignored, so that adding
 * an item does not invalidate a user's draft.
 */
export function calculateProceedingsVersion(proceedings: Proceedings): number {
  const {editable, recusals} = proceedings
  const begun = editable.filter(
    ({id, state, discussion}) =>
      state !== 'waiting' || discussion !== null || recusals.some(({itemId}) => itemId === id),
  )
  const values = Object.entries(recordedValues(proceedings, begun)).filter(
    ([name]) => !/^(order|abstained)-/.test(name),
  )
  const order = pluckIds(sortByDiscussionOrder(editable))
  return 1 + (hash('sha256', JSON.stringify([proceedings.row.state, values, order]), 'buffer').readUInt32BE() >>> 2)
}
