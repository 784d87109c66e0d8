// The two lists of dockets: complaints, and those that became cases.

import {cleanText, type Day, isDay} from '#thai'
import {choiceFilter, readFilters, yearFilter} from '#web/fields'

export type DocketListName = 'complaints' | 'cases'

export const docketStateFilters = ['open', 'ended', 'all'] as const

export const docketPageSize = 50
const maxSearchWords = 6

export type DocketListQuery = {
  list: DocketListName | 'both'
  q: string
  state: (typeof docketStateFilters)[number]
  year: number | null
  after: {day: Day; id: string} | null
}

/**
 * Reads the filters of a docket list. It has the open dockets, unless the user selects a state or a year.
 * @throws Refusal invalid
 */
export function parseDocketListQuery(list: DocketListName, query: Readonly<Record<string, string>>): DocketListQuery {
  const {
    year = null,
    state,
    cases,
  } = readFilters(query, {
    year: yearFilter,
    state: choiceFilter(docketStateFilters),
    cases: choiceFilter(list === 'complaints' ? ['all'] : []),
  })
  return {list: cases ? 'both' : list, q: '', year, state: state ?? (year === null ? 'open' : 'all'), after: null}
}

/** A search covers complaints and cases, in every state. */
export function parseDocketSearch(text: string): DocketListQuery {
  const q = cleanText(text.slice(0, 200)).split(' ').slice(0, maxSearchWords).join(' ')
  return {list: 'both', q, year: null, state: 'all', after: null}
}

export function parseDocketCursor(text = ''): DocketListQuery['after'] {
  const [, day = '', id = ''] = /^(.{10})_([0-9A-Z]{26})$/.exec(text) ?? []
  return isDay(day) ? {day, id} : null
}
