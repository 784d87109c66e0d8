// A committee's annual meeting statistics (สถิติการประชุมประจำปี): attendance, the agenda items dealt with, and the
// resulting tasks.
import type {Day} from '#thai'
import {committeePath} from '../committee/committee.ts'
import {countsAsMember, isSeatOccupiedOn} from '../committee/member.ts'
import {isMeetingFromPaper} from '../meeting/meeting.ts'
import type {CommitteeMemberTable, ResolutionTaskTable} from '../tables.ts'
import type {CommitteeYearData} from './statistics.store.ts'

export const statisticsPath = (committeeId: string): string => `${committeePath(committeeId)}/statistics`

export type MemberAttendanceTotals = {
  /** The member's latest seat in the year. */
  seatId: string
  capacity: string
  /** The number of meetings held during the member's term. */
  of: number
  himself: number
  substituted: number
}

/** Returns a key that identifies a member across successive seats. An ex officio seat is identified by its position. */
const memberKey = ({id, positionId, office, officialId, accountId}: CommitteeMemberTable): string =>
  positionId ?? office ?? officialId ?? accountId ?? id

/** How often each member attended the meetings that were held, in the order of seats. */
export function countMemberAttendance(
  seats: readonly CommitteeMemberTable[],
  {meetings, stays}: Pick<CommitteeYearData, 'meetings' | 'stays'>,
): MemberAttendanceTotals[] {
  // Meetings recorded from paper are left out, because they have no attendance data.
  const ended = meetings.filter((each) => each.state === 'ended' && !isMeetingFromPaper(each))
  const members = Map.groupBy(
    seats.filter((seat) => countsAsMember(seat.capacity) && ended.some(({heldOn}) => isSeatOccupiedOn(seat, heldOn))),
    memberKey,
  )
  return [...members.values()].map((own) => {
    const ids = new Set(own.map(({id}) => id))
    const sat = ended.filter(({heldOn}) => own.some((seat) => isSeatOccupiedOn(seat, heldOn)))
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

export const taskTimelinessStatuses = ['inTime', 'late', 'overdue', 'open', 'doneUndated', 'openUndated'] as const

/** Whether a task was done in time, late, is overdue or still open. */
export function classifyTaskTimeliness(
  {dueOn, doneOn}: Pick<ResolutionTaskTable, 'dueOn' | 'doneOn'>,
  today: Day,
): (typeof taskTimelinessStatuses)[number] {
  if (dueOn === null) return doneOn === null ? 'openUndated' : 'doneUndated'
  if (doneOn !== null) return doneOn <= dueOn ? 'inTime' : 'late'
  return dueOn < today ? 'overdue' : 'open'
}
