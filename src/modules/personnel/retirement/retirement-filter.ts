// The filter of the retirement list, parsed from the URL's query parameters.

import {addDays, type Day, endOfTime, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {choiceFilter, choiceFilters, readFilters, yearFilter} from '#web/fields'
import type {OfficialListParams} from '../official/list/list.ts'
import {officialsPath, personnelTypes} from '../official/official.ts'
import {positionLevels, positionTypes} from '../position/position-level.ts'

export const retirementsPath = `${officialsPath}/retirements`

const yearsAhead = 10

/** The Buddhist years of the fiscal years that can be chosen, beginning with the present one. */
export const listUpcomingRetirementYears = (today: Day): number[] =>
  Array.from({length: yearsAhead}, (_, at) => fiscalYearOf(today) + at)

/** A range of retirement dates, including `from` and excluding `until`. */
export type RetirementDateRange = {from: Day; until: Day}

/**
 * Returns the range of retirement dates of people whose last working day falls in these fiscal years. Someone who
 * serves until 30 September has the retirement date 1 October.
 */
export const retirementDateRange = (first: number, last = first): RetirementDateRange => ({
  from: addDays(fiscalYearStart(first), 1),
  until: addDays(fiscalYearEnd(last), 2),
})

/** The range of all retirement dates. */
export const allRetirementDates: RetirementDateRange = {from: '1900-01-01', until: endOfTime}

/** Whether the filter leaves the years at their default, the next ten. */
export const coversAllYears = ({from, to}: RetirementFilter, years: readonly number[]): boolean =>
  from === years[0] && to === years.at(-1)

/** Returns the fiscal year of an official's last day in service, which is the day before `retiresOn`. */
export const retirementFiscalYear = (retiresOn: Day): number => fiscalYearOf(addDays(retiresOn, -1))

/** The allowed values of each fixed-choice filter, by query parameter name. */
const choices = {kind: personnelTypes, type: positionTypes, level: positionLevels} as const
export type RetirementFilterName = keyof typeof choices

/** The ways to break down the yearly retirement counts: by staff category, rank or unit. */
export const retirementBreakdowns = ['kind', 'rank', 'unit'] as const
export type RetirementBreakdown = (typeof retirementBreakdowns)[number]

export type RetirementFilter = {
  from: number
  to: number
  unit: string
  only: Partial<Record<RetirementFilterName, string>>
  by: RetirementBreakdown
}

/** Parses the retirement list's filter from the query. A year outside `years` is ignored. */
export function readRetirementFilter(query: OfficialListParams, years: readonly number[]): RetirementFilter {
  const yearIn = (text: string) => years.find((year) => year === yearFilter(text))
  const {
    from = years[0] ?? 0,
    to = years.at(-1) ?? from,
    by = 'kind',
    ...only
  } = readFilters(query, {...choiceFilters(choices), from: yearIn, to: yearIn, by: choiceFilter(retirementBreakdowns)})
  return {from, to: Math.max(from, to), unit: (query.unit ?? '').slice(0, 26), only, by}
}

/** Converts the filter to query parameters, omitting the names in `without`. */
export function retirementFilterToParams(
  {from, to, unit, only, by}: RetirementFilter,
  years: readonly number[],
  without: readonly string[] = [],
): [string, string][] {
  const all: [string, string][] = [
    ['from', from === years[0] ? '' : String(from)],
    ['to', to === years.at(-1) ? '' : String(to)],
    ['unit', unit],
    ...Object.entries(only),
    ['by', by === 'kind' ? '' : by],
  ]
  return all.filter(([name, value]) => value !== '' && !without.includes(name))
}
