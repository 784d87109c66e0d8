// The two lists of dockets: complaints, and those that became cases.

import {cleanText, type Day, isDay} from '#thai'
import {withQuery} from '#web'
import {casesPath, complaintsPath} from '../docket.ts'

export const lists = {complaints: complaintsPath, cases: casesPath} as const
export type ListName = keyof typeof lists

export const listStates = ['open', 'ended', 'all'] as const

export const atOnce = 50
const maxTextLength = 6

export type ListQuery = {
  list: ListName
  q: string
  state: (typeof listStates)[number]
  year: number | null
  after: {day: Day; id: string} | null
}

/** Returns the default status filter: open dockets, or all dockets when the user searches or selects a year. */
export const usualState = ({q, year}: Pick<ListQuery, 'q' | 'year'>) => (q === '' && year === null ? 'open' : 'all')

/** Parses the query parameters of a docket list, ignoring invalid values. */
export function parseQuery(list: ListName, query: Record<string, string>): ListQuery {
  const words = cleanText((query.q ?? '').slice(0, 200)).split(' ')
  const sought = {
    q: words.slice(0, maxTextLength).join(' '),
    year: /^2[56]\d\d$/.test(query.year ?? '') ? Number(query.year) : null,
  }
  const [, day = '', id = ''] = /^(.{10})_([0-9A-Z]{26})$/.exec(query.after ?? '') ?? []
  const state = listStates.find((each) => each === query.state) ?? usualState(sought)
  return {list, ...sought, state, after: isDay(day) ? {day, id} : null}
}

export function fieldsOf({q, year, state, after}: ListQuery): [string, string][] {
  const fields = {
    q,
    year: String(year ?? ''),
    state: state === usualState({q, year}) ? '' : state,
    after: after ? `${after.day}_${after.id}` : '',
  }
  return Object.entries(fields).filter(([, value]) => value !== '')
}

export const listPath = (params: ListQuery): string => withQuery(lists[params.list], fieldsOf(params))
