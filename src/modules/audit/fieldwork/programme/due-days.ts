// Calculates due dates for procedures copied into a work programme, spread over the engagement's remaining working
// days.
import {addDays, type Calendar, type Day, isWorkingDay} from '#thai'
import type {DateSpan} from '../../planning/schedule/working-time.ts'

/** An engagement's scheduled periods, planned months and person-days. `auditors` is the size of its team. */
export type EngagementTiming = {
  slots: readonly DateSpan[]
  months: readonly DateSpan[]
  personDays: number
  auditors: number
}

/** An engagement's remaining working days, sorted and never empty. `basis` is what they were derived from. */
export type RemainingWorkPeriod = {basis: 'slots' | 'months' | 'person-days'; days: Day[]}

/**
 * Calculates an engagement's remaining working days from its schedule. If no scheduled days remain, uses its months in
 * the annual plan. If those have passed too, uses as many working days from today as the team needs for the
 * person-days.
 */
export function calculateRemainingWorkPeriod(
  timing: EngagementTiming,
  today: Day,
  calendar: Calendar,
): RemainingWorkPeriod {
  // In years without a holiday table, every weekday counts as a working day.
  const isOpen = (day: Day) => isWorkingDay(day, calendar) !== false
  for (const basis of ['slots', 'months'] as const) {
    const days = [...new Set(timing[basis].flatMap(listDaysInSpan))].filter((day) => day >= today && isOpen(day)).sort()
    if (days.length > 0) return {basis, days}
  }
  const count = Math.max(1, Math.ceil(timing.personDays / Math.max(1, timing.auditors)))
  const days: Day[] = []
  for (let day = today; days.length < count; day = addDays(day, 1)) if (isOpen(day)) days.push(day)
  return {basis: 'person-days', days}
}

function listDaysInSpan({fromDay, toDay}: DateSpan): Day[] {
  const days: Day[] = []
  for (let day = fromDay; day <= toDay; day = addDays(day, 1)) days.push(day)
  return days
}

/**
 * Assigns new due dates to copied procedures, spread evenly over the period and ending on its last day. `before` holds
 * the original due dates, which decide the order. Procedures that shared a date still share one. Procedures that had no
 * date come last, one after another.
 */
export function distributeDueDatesEvenly(
  before: readonly (Day | null)[],
  {days}: Pick<RemainingWorkPeriod, 'days'>,
): (Day | null)[] {
  const dated = [...new Set(before.filter((day) => day !== null))].sort()
  let last = dated.length
  const turns = before.map((day) => (day === null ? ++last : dated.indexOf(day) + 1))
  return turns.map((turn) => days[Math.ceil((turn * days.length) / last) - 1] ?? null)
}

/** The `dueShare` of a period's last day. */
const wholeShare = 10_000

/** Returns how much of a period's working days has passed at the end of `dueOn`, in ten-thousandths. */
export const calculateDueShare = (dueOn: Day, days: readonly Day[]): number =>
  Math.floor(((days.indexOf(dueOn) + 1) * wholeShare) / days.length)

/**
 * Returns the day that has a derived due date's share of the scheduled working days. A date never moves into the past.
 * A date that passed during fieldwork stays, so that a change to the schedule hides no late work.
 */
export function calculateMovedDueDate(
  {dueOn, dueShare}: {dueOn: Day | null; dueShare: number | null},
  days: readonly Day[],
  startedOn: Day | null,
  today: Day,
): Day | null {
  const nextDay = days.find((day) => day >= today)
  if (!nextDay || dueOn === null || dueShare === null) return dueOn
  if (startedOn !== null && startedOn <= dueOn && dueOn < today) return dueOn
  const moved = days[Math.ceil((dueShare * days.length) / wholeShare) - 1] ?? nextDay
  return moved === dueOn || moved > nextDay ? moved : nextDay
}
