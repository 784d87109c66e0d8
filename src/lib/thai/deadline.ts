// Working days of government offices, counted as in section 64 of the Administrative Procedure Act.
import {addDays, type Day, fromEpochDayNumber, toEpochDayNumber, weekdayFromDayNumber, yearOf} from './day.ts'

/**
 * A holiday calendar. `covers` says whether a date's year has a holiday table, and `holiday` returns the holiday's name
 * or null.
 */
export type Calendar = {covers(day: Day): boolean; holiday(day: Day): string | null}

/** Builds a `Calendar` from a list of holidays. `years` names the Gregorian years for which the list is complete. */
export function buildHolidayCalendar(
  holidays: readonly {day: Day; name: string}[],
  years: readonly number[],
): Calendar {
  const names = new Map(holidays.map(({day, name}) => [day, name]))
  const covered = new Set(years)
  return {covers: (day) => covered.has(yearOf(day)), holiday: (day) => names.get(day) ?? null}
}

/** Whether government offices are open on a date. Returns null for a weekday in a year that has no holiday table. */
export function isWorkingDay(day: Day, calendar: Calendar): boolean | null {
  if (isWeekend(toEpochDayNumber(day))) return false
  if (!calendar.covers(day)) return null
  return calendar.holiday(day) === null
}

function isWeekend(count: number): boolean {
  const weekday = weekdayFromDayNumber(count)
  return weekday === 0 || weekday === 6
}

/**
 * Returns the `count`-th working day after a date, or before it if `count` is negative. The date itself is not counted
 * (s.64 para. 1), and 0 returns it unchanged. Returns null if a year in the range has no holiday table.
 */
export function addWorkingDays(day: Day, count: number, calendar: Calendar): Day | null {
  const step = Math.sign(count)
  let reached = toEpochDayNumber(day)
  for (let left = Math.abs(count); left > 0;) {
    reached += step
    if (isWeekend(reached)) continue
    const weekday = fromEpochDayNumber(reached)
    if (!calendar.covers(weekday)) return null
    if (calendar.holiday(weekday) === null) left -= 1
  }
  return fromEpochDayNumber(reached)
}

/**
 * Returns the date itself if it is a working day, and otherwise the next working day. Under s.64 para. 3 of the
 * Administrative Procedure Act, a deadline that a private person must meet moves in this way. Returns null if the year
 * has no holiday table.
 */
export const workingDayOnOrAfter = (day: Day, calendar: Calendar): Day | null =>
  addWorkingDays(addDays(day, -1), 1, calendar)
