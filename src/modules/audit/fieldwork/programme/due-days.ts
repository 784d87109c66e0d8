// The days on which procedures fall due that come into a programme from elsewhere: working days within its period.
import {addDays, type Calendar, type Day, isWorkingDay} from '#thai'
import type {Span} from '../../planning/schedule/working-time.ts'

/** What is known of when an engagement is carried out. `auditors`: how many are on its team. */
export type Timing = {slots: readonly Span[]; months: readonly Span[]; personDays: number; auditors: number}

/** The working days that are left, in order and never none, and what they follow from. */
export type Period = {basis: 'slots' | 'months' | 'person-days'; days: Day[]}

/**
 * The engagement's time in the schedule. Where none is left, its months in the annual plan; where these are past too,
 * as many working days from today as its team needs for its person-days.
 */
export function periodOf(timing: Timing, today: Day, calendar: Calendar): Period {
  // for years without a table of holidays, every weekday counts
  const isOpen = (day: Day) => isWorkingDay(day, calendar) !== false
  for (const basis of ['slots', 'months'] as const) {
    const days = [...new Set(timing[basis].flatMap(daysOf))].filter((day) => day >= today && isOpen(day)).sort()
    if (days.length > 0) return {basis, days}
  }
  const count = Math.max(1, Math.ceil(timing.personDays / Math.max(1, timing.auditors)))
  const days: Day[] = []
  for (let day = today; days.length < count; day = addDays(day, 1)) if (isOpen(day)) days.push(day)
  return {basis: 'person-days', days}
}

function daysOf({fromDay, toDay}: Span): Day[] {
  const days: Day[] = []
  for (let day = fromDay; day <= toDay; day = addDays(day, 1)) days.push(day)
  return days
}

/**
 * Spreads procedures evenly over the period, the last on its last day. `before`: the day each had where it comes from.
 * They keep that order, and those due together stay together; those without a day follow one after another.
 */
export function dueDays(before: readonly (Day | null)[], {days}: Pick<Period, 'days'>): (Day | null)[] {
  const dated = [...new Set(before.filter((day) => day !== null))].sort()
  let last = dated.length
  const turns = before.map((day) => (day === null ? ++last : dated.indexOf(day) + 1))
  return turns.map((turn) => days[Math.ceil((turn * days.length) / last) - 1] ?? null)
}
