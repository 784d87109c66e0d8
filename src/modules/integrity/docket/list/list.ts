// The two lists of dockets: complaints, and those that became cases.

import {cleanText, type Day, isDay} from '#thai'
import {withQuery} from '#web'
import {choiceFilter, readFilters, yearFilter} from '#web/fields'
import {complaintsPath, disciplinaryCasesPath} from '../docket.ts'

export const docketListPaths = {complaints: complaintsPath, cases: disciplinaryCasesPath} as const
export type DocketListName = keyof typeof docketListPaths

export const docketStateFilters = ['open', 'ended', 'all'] as const

export const docketPageSize = 50
const maxSearchWords = 6

export type DocketListQuery = {
  list: DocketListName
  q: string
  state: (typeof docketStateFilters)[number]
  year: number | null
  after: {day: Day; id: string} | null
}

/** Returns the default status filter: open dockets, or all dockets when the user searches or selects a year. */
export const defaultDocketStateFilter = ({q, year}: Pick<DocketListQuery, 'q' | 'year'>) =>
  q === '' && year === null ? 'open' : 'all'

/** Parses the query parameters of a docket list, ignoring invalid values. */
export function parseDocketListQuery(list: DocketListName, query: Record<string, string>): DocketListQuery {
  const words = cleanText((query.q ?? '').slice(0, 200)).split(' ')
  const filters = readFilters(query, {year: yearFilter, state: choiceFilter(docketStateFilters)})
  const sought = {q: words.slice(0, maxSearchWords).join(' '), year: filters.year ?? null}
  const [, day = '', id = ''] = /^(.{10})_([0-9A-Z]{26})$/.exec(query.after ?? '') ?? []
  const state = filters.state ?? defaultDocketStateFilter(sought)
  return {list, ...sought, state, after: isDay(day) ? {day, id} : null}
}

export function serialiseDocketListQuery({q, year, state, after}: DocketListQuery): [string, string][] {
  const fields = {
    q,
    year: String(year ?? ''),
    state: state === defaultDocketStateFilter({q, year}) ? '' : state,
    after: after ? `${after.day}_${after.id}` : '',
  }
  return Object.entries(fields).filter(([, value]) => value !== '')
}

export const docketListPath = (params: DocketListQuery): string =>
  withQuery(docketListPaths[params.list], serialiseDocketListQuery(params))
