import {type Day, fiscalYearEnd, fiscalYearOf} from '#thai'
import type {CheckState} from './check.store.ts'
import type {AsOfDateCheckRunTable} from './tables.ts'

/**
 * The source of a fiscal year's results: the current results (`standing`), the stored history (`kept`), a separate
 * check of the year's last day (`checked`), or `none`.
 */
type Source = 'standing' | 'kept' | 'checked' | 'none'

/**
 * The past dates for which compliance results are available: every date from the first check (`firstOn`) onwards, and
 * the dates that were checked retrospectively (`days`).
 */
export type ResultHistoryCoverage = {firstOn: CheckState['firstOn']; days: readonly AsOfDateCheckRunTable[]; today: Day}

/**
 * A fiscal year (Buddhist Era) for which compliance results are shown. `asOf` is the last date that the results cover.
 * `source` says where they come from, such as the current results or the stored history.
 */
export type ComplianceYear = {year: number; asOf: Day; source: Source; checkedAt: string | null}

/** The first year that can be asked for. */
const firstYear = 2500

/** Parses a fiscal year from a URL. Returns null if the text is not a year, or the year has not begun. */
export function parseStartedFiscalYear(text: string, today: Day): number | null {
  const year = /^\d{4}$/.test(text) ? Number(text) : 0
  return year >= firstYear && year <= fiscalYearOf(today) ? year : null
}

export function resolveComplianceYear(year: number, {firstOn, days, today}: ResultHistoryCoverage): ComplianceYear {
  if (year === fiscalYearOf(today))
    return {year, asOf: today, source: firstOn === null ? 'none' : 'standing', checkedAt: null}
  const end = fiscalYearEnd(year)
  if (firstOn !== null && firstOn <= end) return {year, asOf: end, source: 'kept', checkedAt: null}
  const checked = days.find(({day}) => day === end)
  return {year, asOf: end, source: checked ? 'checked' : 'none', checkedAt: checked?.checkedAt ?? null}
}

/** The years with something to show, including the present one, latest first. */
export function listYearsWithResults({firstOn, days, today}: ResultHistoryCoverage): number[] {
  const current = fiscalYearOf(today)
  const first = firstOn === null ? current : fiscalYearOf(firstOn)
  const known = new Set(Array.from({length: Math.max(0, current - first) + 1}, (_, back) => current - back))
  for (const {day} of days) {
    const year = fiscalYearOf(day)
    if (day === fiscalYearEnd(year) && year < current) known.add(year)
  }
  return [...known].sort((left, right) => right - left)
}

/**
 * Returns the previous and next years for navigation. They range from one year before the first with results up to the
 * current year.
 */
export function findAdjacentYears(
  year: number,
  reach: ResultHistoryCoverage,
): {previous: number | null; next: number | null} {
  const first = listYearsWithResults(reach).at(-1) ?? year
  return {
    previous: year >= first && year > firstYear ? year - 1 : null,
    next: year < fiscalYearOf(reach.today) ? year + 1 : null,
  }
}
