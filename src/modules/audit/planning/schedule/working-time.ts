// Calendar days as working time: the working days of each month, and how person-days are spread over months.
import {
  addDays,
  addMonths,
  type Calendar,
  type Day,
  daysBetween,
  fiscalQuarterOf,
  fiscalYearEnd,
  fiscalYearStart,
  formatDay,
  isWorkingDay,
  type Lang,
  monthOf,
} from '#thai'

/** A date range that includes both its first and last day. */
export type DateSpan = {fromDay: Day; toDay: Day}

export const intersectSpans = (one: DateSpan, other: DateSpan): DateSpan | null => {
  const fromDay = one.fromDay > other.fromDay ? one.fromDay : other.fromDay
  const toDay = one.toDay < other.toDay ? one.toDay : other.toDay
  return fromDay <= toDay ? {fromDay, toDay} : null
}

export const countSpanDays = ({fromDay, toDay}: DateSpan): number => daysBetween(fromDay, toDay) + 1

/** Returns the smallest date range that contains all the given ranges, or null if there are none. */
export const enclosingSpan = (spans: readonly DateSpan[]): DateSpan | null =>
  spans.reduce<DateSpan | null>(
    (hull, {fromDay, toDay}) => ({
      fromDay: hull && hull.fromDay < fromDay ? hull.fromDay : fromDay,
      toDay: hull && hull.toDay > toDay ? hull.toDay : toDay,
    }),
    null,
  )

export const fiscalYearSpan = (year: number): DateSpan => ({fromDay: fiscalYearStart(year), toDay: fiscalYearEnd(year)})

/** Caches each month's working days, because a schedule proposal looks them up thousands of times. */
const workingMonths = new WeakMap<Calendar, Map<string, {days: Day[]; next: Day}>>()

/** Lists the working days of the month that contains `day`. In a year without a holiday table, every weekday counts. */
function workingMonth(day: Day, calendar: Calendar) {
  const month = monthContaining(day)
  const days = Array.from({length: countSpanDays(month)}, (_, at) => addDays(month.fromDay, at))
  return {days: days.filter((each) => isWorkingDay(each, calendar) !== false), next: addDays(month.toDay, 1)}
}

export function listSpanWorkingDays({fromDay, toDay}: DateSpan, calendar: Calendar): Day[] {
  const cache = workingMonths.getOrInsertComputed(calendar, () => new Map())
  const days: Day[] = []
  for (let first = fromDay; first <= toDay;) {
    const month = cache.getOrInsertComputed(first.slice(0, 7), () => workingMonth(first, calendar))
    for (const day of month.days) if (fromDay <= day && day <= toDay) days.push(day)
    first = month.next
  }
  return days
}

export const countSpanWorkingDays = (span: DateSpan, calendar: Calendar): number =>
  listSpanWorkingDays(span, calendar).length

/** The working days in any of these periods, each counted once. */
export function countDistinctWorkingDays(spans: readonly DateSpan[], calendar: Calendar): number {
  const sorted = [...spans].sort((a, b) => (a.fromDay < b.fromDay ? -1 : 1))
  let days = 0
  let next: Day = ''
  for (const {fromDay, toDay} of sorted) {
    const from = fromDay > next ? fromDay : next
    if (from > toDay) continue
    days += countSpanWorkingDays({fromDay: from, toDay}, calendar)
    next = addDays(toDay, 1)
  }
  return days
}

/** A calendar month with its date range. `key` is `YYYY-MM`, and `month` is 1 to 12. */
export type MonthSpan = DateSpan & {key: string; month: number; quarter: 1 | 2 | 3 | 4}

/** The calendar month of a day. */
export function monthContaining(day: Day): MonthSpan {
  const fromDay = `${day.slice(0, 7)}-01`
  const toDay = addDays(addMonths(fromDay, 1), -1)
  return {key: day.slice(0, 7), month: monthOf(day), quarter: fiscalQuarterOf(day), fromDay, toDay}
}

/** The months of a period, in order. */
export function listMonthsInSpan({fromDay, toDay}: DateSpan): MonthSpan[] {
  const months: MonthSpan[] = []
  for (let day = `${fromDay.slice(0, 7)}-01`; day <= toDay; day = addMonths(day, 1)) months.push(monthContaining(day))
  return months
}

/** The twelve months of a fiscal year, from October. */
export const listFiscalYearMonths = (year: number): MonthSpan[] => listMonthsInSpan(fiscalYearSpan(year))

/**
 * Splits `total` into integers in proportion to `weights`. The parts with the largest remainders are rounded up, so
 * that all parts add up to `total`.
 */
export function apportionByWeight(total: number, weights: readonly number[]): number[] {
  const sum = weights.reduce((all, each) => all + each, 0)
  if (sum === 0) return weights.map((_, at) => (at === 0 ? total : 0))
  const parts = weights.map((weight) => Math.floor((total * weight) / sum))
  const rest = weights.map((weight, at) => ({at, left: (total * weight) % sum}))
  const missing = total - parts.reduce((all, each) => all + each, 0)
  for (const {at} of rest.sort((a, b) => b.left - a.left || a.at - b.at).slice(0, missing))
    parts[at] = (parts[at] ?? 0) + 1
  return parts
}

/**
 * Spreads person-days over the months (`YYYY-MM`) of a period by working days or, if there are none, by calendar days.
 */
export function personDaysByMonth(slot: DateSpan & {personDays: number}, calendar: Calendar): Map<string, number> {
  const months = listMonthsInSpan(slot)
  const parts = months.flatMap((month) => intersectSpans(month, slot) ?? [])
  const working = parts.map((part) => countSpanWorkingDays(part, calendar))
  const weights = working.some((days) => days > 0) ? working : parts.map(countSpanDays)
  const shares = apportionByWeight(slot.personDays, weights)
  return new Map(months.map(({key}, at) => [key, shares[at] ?? 0]))
}

/**
 * Formats a date range, such as `3–14 พ.ย. 2570`. The month and year are written once if both dates are in the same
 * month.
 */
export function formatDateSpan({fromDay, toDay}: DateSpan, lang: Lang): string {
  const to = formatDay(toDay, lang, 'short')
  if (fromDay === toDay) return to
  const from =
    fromDay.slice(0, 7) === toDay.slice(0, 7) ? String(Number(fromDay.slice(8))) : formatDay(fromDay, lang, 'short')
  return from.includes(' ') ? `${from} – ${to}` : `${from}–${to}`
}
