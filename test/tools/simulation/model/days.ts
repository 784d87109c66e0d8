// Date arithmetic for the model. Nothing in this folder may import from `src`, because the model would then share
// Mukda's bugs and hide them.

/** An ISO date, such as 2027-10-01. */
export type Day = string

const dayAt = (ms: number): Day => new Date(ms).toISOString().slice(0, 10)
const partsOf = (day: Day) => day.split('-').map(Number) as [number, number, number]

export const addDays = (day: Day, days: number): Day => dayAt(Date.parse(day) + days * 86_400_000)

/** Adds months to a date. If the resulting month is too short, returns its last day. */
export function addMonths(day: Day, months: number): Day {
  const [year, month, date] = partsOf(day)
  return dayAt(Math.min(Date.UTC(year, month - 1 + months, date), Date.UTC(year, month + months, 0)))
}

export const fiscalYearOf = (day: Day): number => partsOf(addMonths(day, 3))[0] + 543

/**
 * Returns the date with the given month and day in a fiscal year. `dayInFiscalYear(2571, '10-01')` is that year's first
 * day.
 */
export const dayInFiscalYear = (fiscalYear: number, date: string): Day =>
  `${fiscalYear - (date >= '10' ? 544 : 543)}-${date}`

/** Formats a date as users enter it, such as 1/10/2570. */
export function formatDateForInput(day: Day): string {
  const [year, month, date] = partsOf(day)
  return `${date}/${month}/${year + 543}`
}

const thaiDate = new Intl.DateTimeFormat('th-TH', {dateStyle: 'long', timeZone: 'UTC'})

/** Formats a date as documents print it, such as 1 ตุลาคม พ.ศ. 2570. */
export const formatPrintedDay = (day: Day): string => thaiDate.format(Date.parse(day)).replace(/\d{4}/, 'พ.ศ. $&')

const everyYear = '01-01 04-06 04-13 04-14 04-15 05-04 06-03 07-28 08-12 10-13 10-23 12-05 12-10 12-31'
const movable: Record<number, string> = {
  2026: '01-02 03-03 05-13 06-01 07-29 07-30 12-07',
  2027: '02-22 05-20 07-19 07-20 10-25 12-06',
}

/**
 * Lists the holidays of a calendar year. Years after 2027 have only the fixed-date holidays, which the simulated
 * administrator enters.
 */
export const listModelHolidays = (year: number): Day[] =>
  [...everyYear.split(' '), ...(movable[year]?.split(' ') ?? [])].map((date) => `${year}-${date}`)

export function workingDays(from: Day, to: Day): Day[] {
  const days = []
  for (let day = from; day <= to; day = addDays(day, 1))
    if (new Date(day).getUTCDay() % 6 !== 0 && !listModelHolidays(partsOf(day)[0]).includes(day)) days.push(day)
  return days
}
