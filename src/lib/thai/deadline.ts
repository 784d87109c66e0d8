// Working days of government offices, counted as in section 64 of the Administrative Procedure Act.
import {addDays, type Day, dayNumber, numberedDay, weekdayOfNumber, yearOf} from './day.ts'

/**
 * The holidays of those years for which there is a table. `holiday` returns a holiday's name, or null for any other
 * day.
 */
export type Calendar = {covers(day: Day): boolean; holiday(day: Day): string | null}

/** A calendar of the given holidays; `years` are the Gregorian years whose table is complete. */
export function calendarOf(holidays: readonly {day: Day; name: string}[], years: readonly number[]): Calendar {
  const names = new Map(holidays.map(({day, name}) => [day, name]))
  const covered = new Set(years)
  return {covers: (day) => covered.has(yearOf(day)), holiday: (day) => names.get(day) ?? null}
}

/** Whether government offices are open; null when there is no table for the day's year. A weekend needs none. */
export function isWorkingDay(day: Day, calendar: Calendar): boolean | null {
  if (isWeekend(dayNumber(day))) return false
  if (!calendar.covers(day)) return null
  return calendar.holiday(day) === null
}

function isWeekend(count: number): boolean {
  const weekday = weekdayOfNumber(count)
  return weekday === 0 || weekday === 6
}

/**
 * The `count`-th working day after a day, or before it when `count` is negative; the day itself is not counted (s.64
 * para. 1). 0 gives the day itself. Null when a year on the way has no table: the program never guesses.
 */
export function addWorkingDays(day: Day, count: number, calendar: Calendar): Day | null {
  const step = Math.sign(count)
  let reached = dayNumber(day)
  for (let left = Math.abs(count); left > 0; ) {
    reached += step
    if (isWeekend(reached)) continue
    const weekday = numberedDay(reached)
    if (!calendar.covers(weekday)) return null
    if (calendar.holiday(weekday) === null) left -= 1
  }
  return numberedDay(reached)
}

/**
 * The last day of a person's duty: the day itself or, when offices are closed on it, the next working day (s.64 para.
 * 3). Null when a year on the way has no table.
 */
export const firstWorkingDay = (day: Day, calendar: Calendar): Day | null =>
  addWorkingDays(addDays(day, -1), 1, calendar)
