// The filter of the list of orders, as given in the address.
import {idPattern} from '#lib'
import type {Query} from '../../official/list/list.ts'
import {disciplineKinds, orderKinds, orderOrigins, orderStates} from '../order.ts'

export const pageSize = 50

/** Both begin with the newest: by the time of recording, or by the effective day. */
export const orderings = ['recorded', 'effective'] as const

/** Filters with fixed values, by their names in the address. */
export const choices = {
  kind: [...orderKinds, 'special-pay', ...disciplineKinds],
  state: orderStates,
  origin: orderOrigins,
} as const
export type Choice = keyof typeof choices
export const choiceNames = Object.keys(choices) as Choice[]

export type OrderFilter = {
  text: string
  /** The year in the number of the order, in the Buddhist Era. */
  year: number | null
  officialId: string | null
  only: Partial<Record<Choice, string>>
  ordering: (typeof orderings)[number]
}

export function readOrderFilter(query: Query): OrderFilter {
  const only: OrderFilter['only'] = {}
  for (const name of choiceNames) {
    const found = (choices[name] as readonly string[]).find((value) => value === query[name])
    if (found) only[name] = found
  }
  const {q = '', year = '', official = '', order} = query
  return {
    text: q.trim().slice(0, 100),
    year: /^\d{4}$/.test(year) ? Number(year) : null,
    officialId: idPattern.test(official) ? official : null,
    only,
    ordering: orderings.find((each) => each === order) ?? 'recorded',
  }
}

/** The filter as fields of an address, optionally without one of them. */
export function fieldsOf({text, year, officialId, only, ordering}: OrderFilter, without = ''): [string, string][] {
  const order = ordering === 'recorded' ? '' : ordering
  const all = Object.entries({q: text, year: String(year ?? ''), official: officialId ?? '', ...only, order})
  return all.filter(([name, value]) => value !== '' && name !== without)
}
