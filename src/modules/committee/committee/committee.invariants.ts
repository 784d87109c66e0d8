import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {meetingSubject} from '../meeting/meeting.ts'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {
  listCommitteeIdsOfMeetings,
  listCommitteeIdsOfOfficials,
  loadCommitteesWithSeats,
  type SeatAttendance,
} from './committee-seats.store.ts'
import {isSameSeatHolder, isSeatOccupiedOn, validateMemberTerm} from './member.ts'
import type {SeatTerm} from './seat-status.ts'

type Seat = SeatTerm & Pick<CommitteeMemberTable, 'positionId'>
type State = Pick<CommitteeTable, 'establishedOn' | 'closedOn'> & {
  seats: readonly Seat[]
  attendance: readonly SeatAttendance[]
}

const violation = (name: string, field: string[], key = ''): Violation => ({
  message: {key: `committee.problem.${name}`},
  field,
  key,
})

function checkClosure({establishedOn, closedOn}: State, today: Day): Violation[] {
  if (closedOn === null) return []
  if (closedOn > today) return [violation('notYet', ['closedOn'])]
  return establishedOn !== null && closedOn < establishedOn ? [violation('endsBeforeItBegins', ['closedOn'])] : []
}

function overlap(one: Seat, other: Seat): boolean {
  const day = one.fromDay > other.fromDay ? one.fromDay : other.fromDay
  return isSeatOccupiedOn(one, day) && isSeatOccupiedOn(other, day)
}

function checkPair(one: Seat, other: Seat): Violation[] {
  const key = [one.id, other.id].sort().join()
  const precedes = (first: Seat, next: Seat) => next.replacesId === first.id && next.fromDay <= first.fromDay
  if (precedes(one, other) || precedes(other, one)) return [violation('beforeHisTerm', ['fromDay'], key)]
  if (!overlap(one, other)) return []
  if (isSameSeatHolder(one, other)) return [violation('memberAlready', ['name', 'fromDay', 'lastDay'], key)]
  const field = ['replacesId', 'fromDay', 'lastDay']
  if (one.capacity === 'chair' && other.capacity === 'chair') return [violation('chairTaken', field, key)]
  return one.replacesId !== null && one.replacesId === other.replacesId ? [violation('filledSince', field, key)] : []
}

/**
 * Another term of the same person covers a meeting too. A departure that the personnel register states is accepted,
 * because the committee's secretary cannot correct it.
 */
function checkAttendance(attendee: SeatAttendance, seats: readonly Seat[]): Violation[] {
  const {memberId, meetingId, name, number, year, heldOn} = attendee
  const terms = seats.filter((seat) => isSameSeatHolder(seat, attendee))
  if (terms.some((seat) => isSeatOccupiedOn(seat, heldOn) || (seat.hasDeparted && seat.fromDay <= heldOn))) return []
  return [
    {
      message: {key: 'committee.problem.attended', values: {name, number, year, day: heldOn}},
      field: ['fromDay', 'lastDay', 'heldOn'],
      key: `${meetingId} ${memberId}`,
    },
  ]
}

const attendanceEventTypes = /^committee\.meeting\.(arrived|ended|failed|record-corrected|changed|postponed|reopened)$/

/** These events of the personnel register can give a person a second seat, or undo the departure that vacated a seat. */
const registerEventTypes = ['merged', 'corrected', 'withdrawn', 'order-undone', 'import-reversed'].map(
  (verb) => `personnel.official.${verb}`,
)

/** A seat has one holder at a time, a person has one seat, and only who held a seat attends a meeting in it. */
export const committeeSeatOrder = defineInvariant({
  name: 'committee.seats',
  record: 'Committee',
  table: 'committee',
  correctedBy: 'edit',
  touchedBy: {
    hears: [meetingSubject, 'Official'],
    async ids(db, events) {
      const idsOf = (isHeard: (type: string) => boolean) =>
        events.filter(({type}) => isHeard(type)).map(({subjectId}) => subjectId)
      return [
        ...(await listCommitteeIdsOfMeetings(
          db,
          idsOf((type) => attendanceEventTypes.test(type)),
        )),
        ...(await listCommitteeIdsOfOfficials(
          db,
          idsOf((type) => registerEventTypes.includes(type)),
        )),
      ]
    },
  },
  // HR staff cannot change a committee, so its secretary gets a task.
  revealedBy: registerEventTypes,
  load: loadCommitteesWithSeats,
  check: (state: State, today) => [
    ...checkClosure(state, today),
    ...state.seats.flatMap((seat, at) => [
      ...validateMemberTerm(seat).map((problem) => ({...problem, key: seat.id})),
      ...state.seats.slice(0, at).flatMap((other) => checkPair(seat, other)),
    ]),
    ...state.attendance.flatMap((attendee) => checkAttendance(attendee, state.seats)),
  ],
})
