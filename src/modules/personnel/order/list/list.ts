// The filter of the order list, parsed from the URL's query parameters.

import {choiceFilter, choiceFilters, idFilter, readFilters, yearFilter} from '#web/fields'
import type {OfficialListParams} from '../../official/list/list.ts'
import {disciplineKinds, orderKinds, orderOrigins, orderStates} from '../order.ts'

/** The sort orders of the list, both newest first: by time of recording or by effective date. */
export const orderListSortOrders = ['recorded', 'effective'] as const

/** The allowed values of each fixed-choice filter, by query parameter name. */
export const orderFilterChoices = {
  kind: [...orderKinds, 'special-pay', ...disciplineKinds],
  state: orderStates,
  origin: orderOrigins,
} as const

export type OrderFilter = {
  text: string
  /** The year in the number of the order, in the Buddhist Era. */
  year: number | null
  officialId: string | null
  only: Partial<Record<keyof typeof orderFilterChoices, string>>
  ordering: (typeof orderListSortOrders)[number]
}

export function readOrderFilter(query: OfficialListParams): OrderFilter {
  const {
    year = null,
    official = null,
    order = 'recorded',
    ...only
  } = readFilters(query, {
    ...choiceFilters(orderFilterChoices),
    year: yearFilter,
    official: idFilter,
    order: choiceFilter(orderListSortOrders),
  })
  return {text: (query.q ?? '').trim().slice(0, 100), year, officialId: official, only, ordering: order}
}
