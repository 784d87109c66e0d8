// A year of audit work by month: who works on what, who is absent, and how many days each auditor has left.
import {addDays, type Calendar, type Day, isWorkingDay} from '#thai'
import type {AuditorLeaveTable} from '../../fieldwork/engagement/tables.ts'
import type {SlotRow} from './slot.store.ts'
import {
  countDistinctWorkingDays,
  countSpanWorkingDays,
  type DateSpan,
  intersectSpans,
  type MonthSpan,
  personDaysByMonth,
} from './working-time.ts'

export type SlotInMonth = {slot: SlotRow; days: number; span: DateSpan}
export type AbsenceInMonth = {leave: AuditorLeaveTable; span: DateSpan}

/** One auditor's month in the schedule: working days, days absent, person-days scheduled and days left. */
export type AuditorScheduleMonth = {
  month: MonthSpan
  working: number
  away: number
  taken: number
  left: number
  slots: SlotInMonth[]
  leaves: AbsenceInMonth[]
}

export function summariseAuditorMonths(
  months: readonly MonthSpan[],
  slots: readonly SlotRow[],
  leaves: readonly AuditorLeaveTable[],
  calendar: Calendar,
  lastDay: Day | null = null,
): AuditorScheduleMonth[] {
  const shares = slots.map((slot) => ({slot, byMonth: personDaysByMonth(slot, calendar)}))
  return months.map((month) => {
    const shown = shares.flatMap(({slot, byMonth}) => {
      const span = intersectSpans(slot, month)
      return span ? [{slot, span, days: byMonth.get(month.key) ?? 0}] : []
    })
    const served = intersectSpans(month, {...month, toDay: lastDay ?? month.toDay})
    const absences = leaves.flatMap((leave) => {
      const span = served && intersectSpans(leave, served)
      return span ? [{leave, span}] : []
    })
    const working = served ? countSpanWorkingDays(served, calendar) : 0
    const away = countDistinctWorkingDays(
      absences.map(({span}) => span),
      calendar,
    )
    const taken = shown.reduce((sum, {days}) => sum + days, 0)
    return {month, working, away, taken, left: working - away - taken, slots: shown, leaves: absences}
  })
}

/** The holidays of a month that fall on weekdays. */
export function listWeekdayHolidays({fromDay, toDay}: DateSpan, calendar: Calendar) {
  const found: {day: Day; name: string}[] = []
  for (let day = fromDay; day <= toDay; day = addDays(day, 1)) {
    const name = calendar.holiday(day)
    if (name !== null && isWorkingDay(day, {...calendar, holiday: () => null}) !== false) found.push({day, name})
  }
  return found
}

/** The Gregorian years that have no table of holidays. */
export const yearsWithoutHolidayTable = (months: readonly MonthSpan[], calendar: Calendar): string[] => [
  ...new Set(months.filter(({fromDay}) => !calendar.covers(fromDay)).map(({key}) => key.slice(0, 4))),
]
