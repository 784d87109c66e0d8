// สถิติการประชุมประจำปี: attendance, the matters dealt with, and the tasks that followed.
import type {Day} from '#thai'
import {committeePath} from '../committee/committee.ts'
import {counts, sitsOn} from '../committee/member.ts'
import {isFromPaper} from '../meeting/meeting.ts'
import type {CommitteeMemberTable, ResolutionTaskTable} from '../tables.ts'
import type {YearRead} from './statistics.store.ts'

export const statisticsPath = (committeeId: string): string => `${committeePath(committeeId)}/statistics`

export type Attended = {
  /** The member's latest seat in the year. */
  seatId: string
  capacity: string
  /** The number of meetings held during the member's term. */
  of: number
  himself: number
  substituted: number
}

/** Returns a key that identifies a member across successive seats. An ex officio seat is identified by its position. */
const whose = ({id, positionId, office, officialId, accountId}: CommitteeMemberTable): string =>
  positionId ?? office ?? officialId ?? accountId ?? id

/** How often each member attended the meetings that were held, in the order of seats. */
export function attendanceOf(
  seats: readonly CommitteeMemberTable[],
  {meetings, stays}: Pick<YearRead, 'meetings' | 'stays'>,
): Attended[] {
  // Meetings recorded from paper are left out, because they have no attendance data.
  const ended = meetings.filter((each) => each.state === 'ended' && !isFromPaper(each))
  const members = Map.groupBy(
    seats.filter((seat) => counts(seat.capacity) && ended.some(({heldOn}) => sitsOn(seat, heldOn))),
    whose,
  )
  return [...members.values()].map((own) => {
    const ids = new Set(own.map(({id}) => id))
    const sat = ended.filter(({heldOn}) => own.some((seat) => sitsOn(seat, heldOn)))
    const came = sat.map(({id}) => stays.filter(({meetingId, memberId}) => meetingId === id && ids.has(memberId)))
    const himself = came.filter((all) => all.some(({substitute}) => substitute === null)).length
    const last = own.toSorted((a, b) => a.fromDay.localeCompare(b.fromDay)).at(-1)
    return {
      seatId: last?.id ?? '',
      capacity: last?.capacity ?? '',
      of: sat.length,
      himself,
      substituted: came.filter((all) => all.length > 0).length - himself,
    }
  })
}

export const taskStandings = ['inTime', 'late', 'overdue', 'open', 'doneUndated', 'openUndated'] as const

/** Whether a task was done in time, late, is overdue or still open. */
export function standingOf(
  {dueOn, doneOn}: Pick<ResolutionTaskTable, 'dueOn' | 'doneOn'>,
  today: Day,
): (typeof taskStandings)[number] {
  if (dueOn === null) return doneOn === null ? 'openUndated' : 'doneUndated'
  if (doneOn !== null) return doneOn <= dueOn ? 'inTime' : 'late'
  return dueOn < today ? 'overdue' : 'open'
}
