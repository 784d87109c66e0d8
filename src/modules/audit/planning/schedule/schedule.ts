// A year of audit work by month: who works on what, who is absent, and how many days each auditor has left.
import {addDays, type Calendar, type Day, isWorkingDay} from '#thai'
import type {AuditorLeaveTable} from '../../fieldwork/engagement/tables.ts'
import type {SlotRow} from './slot.store.ts'
import {type Month, overlap, personDaysByMonth, type Span, workingDaysIn, workingDaysInAny} from './working-time.ts'

export type Shown = {slot: SlotRow; days: number; span: Span}
export type Away = {leave: AuditorLeaveTable; span: Span}

/** One auditor's month in the schedule: working days, days absent, person-days scheduled and days left. */
export type MonthOf = {
  month: Month
  working: number
  away: number
  taken: number
  left: number
  slots: Shown[]
  leaves: Away[]
}

export function monthsOf(
  months: readonly Month[],
  slots: readonly SlotRow[],
  leaves: readonly AuditorLeaveTable[],
  calendar: Calendar,
  lastDay: Day | null = null,
): MonthOf[] {
  const shares = slots.map((slot) => ({slot, byMonth: personDaysByMonth(slot, calendar)}))
  return months.map((month) => {
    const shown = shares.flatMap(({slot, byMonth}) => {
      const span = overlap(slot, month)
      return span ? [{slot, span, days: byMonth.get(month.key) ?? 0}] : []
    })
    const served = overlap(month, {...month, toDay: lastDay ?? month.toDay})
    const gone = leaves.flatMap((leave) => {
      const span = served && overlap(leave, served)
      return span ? [{leave, span}] : []
    })
    const working = served ? workingDaysIn(served, calendar) : 0
    const away = workingDaysInAny(
      gone.map(({span}) => span),
      calendar,
    )
    const taken = shown.reduce((sum, {days}) => sum + days, 0)
    return {month, working, away, taken, left: working - away - taken, slots: shown, leaves: gone}
  })
}

/** The holidays of a month that fall on weekdays. */
export function holidaysIn({fromDay, toDay}: Span, calendar: Calendar) {
  const found: {day: Day; name: string}[] = []
  for (let day = fromDay; day <= toDay; day = addDays(day, 1)) {
    const name = calendar.holiday(day)
    if (name !== null && isWorkingDay(day, {...calendar, holiday: () => null}) !== false) found.push({day, name})
  }
  return found
}

/** The Gregorian years that have no table of holidays. */
export const yearsWithoutTable = (months: readonly Month[], calendar: Calendar): string[] => [
  ...new Set(months.filter(({fromDay}) => !calendar.covers(fromDay)).map(({key}) => key.slice(0, 4))),
]
