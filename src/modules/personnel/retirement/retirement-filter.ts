// The filter of the list of people leaving service, as given in the address.
import {addDays, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import type {Query} from '../official/list/list.ts'
import {officialsPath, personnelTypes} from '../official/official.ts'
import {positionLevels, positionTypes} from '../position/position-level.ts'

export const retirementsPath = `${officialsPath}/retirements`

const yearsAhead = 10

/** The Buddhist years of the fiscal years that can be chosen, beginning with the present one. */
export const yearsFrom = (today: Day): number[] => Array.from({length: yearsAhead}, (_, at) => fiscalYearOf(today) + at)

/** From a day on, up to but not including another. */
export type Span = {from: Day; until: Day}

/**
 * The first days out of service for people whose last day is in these fiscal years. Whoever serves until 30 September
 * is out of service on 1 October.
 */
export const spanOf = (first: number, last = first): Span => ({
  from: addDays(fiscalYearStart(first), 1),
  until: addDays(fiscalYearEnd(last), 2),
})

/** The fiscal year of the last day in service, for the first day out of service. */
export const yearOfLeaving = (retiresOn: Day): number => fiscalYearOf(addDays(retiresOn, -1))

/** Filters with fixed values, by their names in the address. */
const choices = {kind: personnelTypes, type: positionTypes, level: positionLevels} as const
export type Choice = keyof typeof choices

/** What the table of years can be broken down by. */
export const breakdowns = ['kind', 'rank', 'unit'] as const
export type Breakdown = (typeof breakdowns)[number]

export type RetirementFilter = {
  from: number
  to: number
  unit: string
  only: Partial<Record<Choice, string>>
  by: Breakdown
}

/** A year that is not offered is ignored, so the list shows all years. */
export function readRetirementFilter(query: Query, years: readonly number[]): RetirementFilter {
  const yearIn = (input: string | undefined) => years.find((year) => String(year) === input)
  const from = yearIn(query.from) ?? years[0] ?? 0
  const to = Math.max(from, yearIn(query.to) ?? years.at(-1) ?? from)
  const only: RetirementFilter['only'] = {}
  for (const name of Object.keys(choices) as Choice[]) {
    const found = (choices[name] as readonly string[]).find((value) => value === query[name])
    if (found) only[name] = found
  }
  return {from, to, unit: (query.unit ?? '').slice(0, 26), only, by: breakdowns.find((by) => by === query.by) ?? 'kind'}
}

/** The filter as fields of an address, optionally without some of them. */
export function fieldsOf(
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
