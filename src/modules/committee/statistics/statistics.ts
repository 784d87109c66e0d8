// A committee's annual meeting statistics (สถิติการประชุมประจำปี): attendance, the agenda items dealt with, and the
// resulting tasks.
import type {Day} from '#thai'
import {classifyPresence} from '../attendance/attendance.ts'
import {committeePath} from '../committee/committee.ts'
import type {Seat} from '../meeting/seat.store.ts'
import type {ResolutionTaskTable} from '../tables.ts'
import type {CommitteeYearData} from './statistics.store.ts'

export const statisticsPath = (committeeId: string): string => `${committeePath(committeeId)}/statistics`

export type MemberAttendanceTotals = {
  /** The member's latest seat in the year. */
  seatId: string
  name: string
  capacity: string
  /** The number of meetings held during the member's term. */
  of: number
  himself: number
  substituted: number
}

/** A meeting that was held, with the seats' holders on its date. */
type HeldMeeting = {seats: readonly Seat[]; stays: CommitteeYearData['stays']}

/** How often each person attended while a member. An ex officio seat has a row for each of its holders. */
export function countMemberAttendance(meetings: readonly HeldMeeting[]): MemberAttendanceTotals[] {
  const totals = new Map<string, MemberAttendanceTotals>()
  for (const {seats, stays} of meetings)
    for (const {id, officialId, name, capacity} of seats.filter(({counts}) => counts)) {
      const key = officialId ?? name
      const {of = 0, himself = 0, substituted = 0} = totals.get(key) ?? {}
      const presence = classifyPresence(id, stays, false)
      totals.set(key, {
        seatId: id,
        name,
        capacity,
        of: of + 1,
        himself: himself + Number(presence === 'present'),
        substituted: substituted + Number(presence === 'proxy'),
      })
    }
  return [...totals.values()]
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
