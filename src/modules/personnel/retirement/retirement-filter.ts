// The filter of the retirement list, parsed from the URL's query parameters.

import {addDays, type Day, endOfTime, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {choiceFilters, readFilters, yearFilter} from '#web/fields'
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

/** Returns the fiscal year of an official's last day in service, which is the day before `retiresOn`. */
export const retirementFiscalYear = (retiresOn: Day): number => fiscalYearOf(addDays(retiresOn, -1))

/** The allowed values of each fixed-choice filter, by query parameter name. */
const choices = {kind: personnelTypes, type: positionTypes, level: positionLevels} as const
export type RetirementFilterName = keyof typeof choices

/**
 * Reads the list's own filters. `year` is one of `years`, or `all`.
 * @throws Refusal invalid
 */
export function readRetirementFilter(query: OfficialListParams, years: readonly number[]) {
  const readYear = (text: string): number | 'all' | undefined =>
    text === 'all' ? text : years.find((year) => year === yearFilter(text))
  const {year, ...only} = readFilters(query, {...choiceFilters(choices), year: readYear})
  return {year, unit: (query.unit ?? '').slice(0, 26), only}
}
