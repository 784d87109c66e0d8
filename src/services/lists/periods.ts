// The periods that a date filter offers. An address holds the period's name, so a saved report moves on with the calendar.
import {
  addDays,
  addMonths,
  type Day,
  endOfTime,
  fiscalQuarterOf,
  fiscalYearEnd,
  fiscalYearOf,
  fiscalYearStart,
  formatDay,
  type Lang,
  yearOf,
} from '#thai'

export type DayRange = {from: Day; to: Day}

const months = (first: Day, offset: number, length: number): DayRange => ({
  from: addMonths(first, offset),
  to: addDays(addMonths(first, offset + length), -1),
})

const month = (offset: number) => (today: Day) => months(`${today.slice(0, 7)}-01`, offset, 1)

const quarter = (offset: number) => (today: Day) =>
  months(fiscalYearStart(fiscalYearOf(today)), (fiscalQuarterOf(today) - 1 + offset) * 3, 3)

const fiscalYears =
  (first: number, last = first) =>
  (today: Day): DayRange => ({
    from: fiscalYearStart(fiscalYearOf(today) + first),
    to: fiscalYearEnd(fiscalYearOf(today) + last),
  })

const calendarYear = (offset: number) => (today: Day) => months(`${yearOf(today) + offset}-01-01`, 0, 12)

const beginningOfTime = '1900-01-01'

const periods = {
  thisMonth: month(0),
  lastMonth: month(-1),
  thisQuarter: quarter(0),
  lastQuarter: quarter(-1),
  thisFiscalYear: fiscalYears(0),
  lastFiscalYear: fiscalYears(-1),
  nextFiscalYear: fiscalYears(1),
  thisYear: calendarYear(0),
  lastYear: calendarYear(-1),
  last12Months: (today: Day) => months(`${today.slice(0, 7)}-01`, -11, 12),
  last3FiscalYears: fiscalYears(-2, 0),
  last5Years: (today: Day) => months(`${yearOf(today) - 4}-01-01`, 0, 60),
  next5FiscalYears: fiscalYears(0, 4),
  next30Days: (today: Day) => ({from: today, to: addDays(today, 30)}),
  next90Days: (today: Day) => ({from: today, to: addDays(today, 90)}),
  pastOrNext90Days: (today: Day) => ({from: beginningOfTime, to: addDays(today, 90)}),
  past: (today: Day) => ({from: beginningOfTime, to: addDays(today, -1)}),
  future: (today: Day) => ({from: today, to: endOfTime}),
} satisfies Record<string, (today: Day) => DayRange>

export type Period = keyof typeof periods
export const periodNames = Object.keys(periods) as Period[]

export const isPeriod = (name: string): name is Period => Object.hasOwn(periods, name)

export const isOpenPeriod = (period: Period): boolean => ['past', 'pastOrNext90Days', 'future'].includes(period)

const usualPeriods: readonly Period[] = [
  'thisQuarter',
  'lastQuarter',
  'thisFiscalYear',
  'lastFiscalYear',
  'last3FiscalYears',
]

/** Lists the periods that a reader is likely to ask about next. A period that looks ahead has none. */
export const listNeighbouringPeriods = (period: Period): readonly Period[] =>
  /^(this|last)/.test(period) ? usualPeriods.filter((other) => other !== period) : []

export const resolvePeriod = (period: Period, today: Day): DayRange => periods[period](today)

/** If a list's own date filter holds the name of a period, returns its last day as it would be typed. */
export const resolvePeriodEnd = (text: string | undefined, today: Day, lang: Lang = 'th'): string | undefined =>
  text && isPeriod(text) && !isOpenPeriod(text) ? formatDay(resolvePeriod(text, today).to, lang, 'numeric') : undefined
