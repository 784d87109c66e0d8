// Quarters of the fiscal year, with their first and last days.
import {
  addDays,
  addMonths,
  type Day,
  dayFromParts,
  fiscalQuarterOf,
  fiscalYearOf,
  fiscalYearStart,
  monthOf,
  yearOf,
} from '#thai'

export type Quarter = {from: Day; to: Day; quarter: 1 | 2 | 3 | 4; fiscalYear: number}

/** Formats a quarter for use in URLs, such as `2570-2`. */
export const quarterId = ({fiscalYear, quarter}: Quarter): string => `${fiscalYear}-${quarter}`

/** Parses a quarter ID from a URL. Returns null if the ID is invalid or the quarter has not begun. */
export function parseQuarterId(id: string, today: Day): Quarter | null {
  const [, year, quarter] = /^(2[45]\d\d)-([1-4])$/.exec(id) ?? []
  if (!year || !quarter) return null
  const from = addMonths(fiscalYearStart(Number(year)), (Number(quarter) - 1) * 3)
  return from <= today ? (listRecentQuarters(from, 1)[0] ?? null) : null
}

/** The quarter of a day and the ones before it, earliest first. */
export function listRecentQuarters(day: Day, count: number): Quarter[] {
  const first = dayFromParts(yearOf(day), monthOf(day) - ((monthOf(day) - 1) % 3), 1)
  return Array.from({length: count}, (_, at) => {
    const from = addMonths(first, (at + 1 - count) * 3)
    return {from, to: addDays(addMonths(from, 3), -1), quarter: fiscalQuarterOf(from), fiscalYear: fiscalYearOf(from)}
  })
}

/** The last days of the quarters that ended before a day, earliest first. */
export const listPreviousQuarterEndDates = (day: Day, count: number): Day[] =>
  listRecentQuarters(day, count + 1)
    .slice(0, -1)
    .map(({to}) => to)
