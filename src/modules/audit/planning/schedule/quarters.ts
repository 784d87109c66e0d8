// Compares the planned audit work in each fiscal quarter with the audits started and finished and the time worked.

import {type Day, fiscalQuarterOf} from '#thai'
import {apportionByWeight} from './working-time.ts'

/** The working hours in a day: 08.30 to 16.30, less an hour's break. */
export const workingHoursPerDay = 7

export type QuarterWorkTotals = {
  quarter: 1 | 2 | 3 | 4
  plannedItems: number
  plannedDays: number
  started: number
  finished: number
  minutes: number
}

export type QuarterWorkInput = {
  /** The plan's items, with their calendar months (1 to 12). */
  items: readonly {months: readonly number[]; personDays: number}[]
  engagements: readonly {startedOn: Day | null; reportSubmittedOn: Day | null; closedOn: Day | null}[]
  hours: readonly {workedOn: Day; minutes: number}[]
  fromDay: Day
  toDay: Day
}

const quarterOf = (month: number): 1 | 2 | 3 | 4 => fiscalQuarterOf(`2000-${String(month).padStart(2, '0')}-01`)

/** Returns a calendar month's position in the fiscal year, from 0 for October. */
const fiscalMonthIndex = (month: number): number => (month + 2) % 12

/**
 * Totals the planned and actual work by quarter. A plan item counts in the quarter in which it starts, and its
 * person-days are spread evenly over its months. Actual work counts on its own date.
 */
export function totalWorkByQuarter({items, engagements, hours, fromDay, toDay}: QuarterWorkInput): QuarterWorkTotals[] {
  const quarters = ([1, 2, 3, 4] as const).map(
    (quarter): QuarterWorkTotals => ({quarter, plannedItems: 0, plannedDays: 0, started: 0, finished: 0, minutes: 0}),
  )
  const add = (quarter: number, of: Exclude<keyof QuarterWorkTotals, 'quarter'>, count: number) => {
    const row = quarters[quarter - 1]
    if (row) row[of] += count
  }
  for (const {months, personDays} of items) {
    const own = [...months].sort((a, b) => fiscalMonthIndex(a) - fiscalMonthIndex(b))
    const [first] = own
    if (first === undefined) continue
    add(quarterOf(first), 'plannedItems', 1)
    const days = apportionByWeight(
      personDays,
      own.map(() => 1),
    )
    for (const [at, month] of own.entries()) add(quarterOf(month), 'plannedDays', days[at] ?? 0)
  }
  const within = (day: Day | null): day is Day => day !== null && day >= fromDay && day <= toDay
  for (const {startedOn, reportSubmittedOn, closedOn} of engagements) {
    if (within(startedOn)) add(fiscalQuarterOf(startedOn), 'started', 1)
    const finishedOn = reportSubmittedOn ?? closedOn
    if (within(finishedOn)) add(fiscalQuarterOf(finishedOn), 'finished', 1)
  }
  for (const {workedOn, minutes} of hours) add(fiscalQuarterOf(workedOn), 'minutes', minutes)
  return quarters
}

/** Recorded minutes as person-days, with one decimal. */
export const minutesToPersonDays = (minutes: number): number =>
  Math.round((minutes * 10) / (60 * workingHoursPerDay)) / 10
