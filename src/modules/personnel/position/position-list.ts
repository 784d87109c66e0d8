// The filter and sort order of the position list, parsed from the URL's query parameters.

import {idPattern} from '#lib'
import {choiceFilter, choiceFilters, readFilters} from '#web/fields'
import type {OfficialListParams} from '../official/list/list.ts'
import {personnelTypes} from '../official/official.ts'
import {positionOccupancyStatuses} from './position.ts'
import {positionLevels, positionTypes} from './position-level.ts'
import type {PositionTable} from './tables.ts'

/** The sort orders of the list: numerically by position number (2 before 10), or by title. */
export const positionSortOrders = ['number', 'title'] as const

/** The allowed values of each fixed-choice filter, by query parameter name. */
const positionFilterChoices = {
  kind: personnelTypes,
  type: positionTypes,
  level: positionLevels,
  state: positionOccupancyStatuses,
} as const

export type PositionFilter = {
  text: string
  unit: string
  ministry: string
  only: Partial<Record<keyof typeof positionFilterChoices, string>>
  order: (typeof positionSortOrders)[number]
}

export type KeysetCursor = {key: string; id: string}

export function readPositionFilter(query: OfficialListParams): PositionFilter {
  const {order = 'number', ...only} = readFilters(query, {
    ...choiceFilters(positionFilterChoices),
    order: choiceFilter(positionSortOrders),
  })
  const text = (query.q ?? '').trim().slice(0, 255)

  return {text, unit: (query.unit ?? '').slice(0, 26), ministry: (query.ministry ?? '').slice(0, 255), only, order}
}

/** Returns the cursor of the page that follows a position. */
export const toPositionCursor = (row: PositionTable, {order}: PositionFilter): KeysetCursor => ({
  id: row.id,
  key: order === 'title' ? row.sortKey : row.numberKey,
})

export const encodeKeysetCursor = ({key, id}: KeysetCursor): string => Buffer.from(`${id}${key}`).toString('base64url')

/** Decodes a pagination cursor from the URL. Returns null if it is missing or malformed. */
export function decodeKeysetCursor(cursor: string | undefined): KeysetCursor | null {
  const text = Buffer.from((cursor ?? '').slice(0, 512), 'base64url').toString('latin1')
  return idPattern.test(text.slice(0, 26)) ? {id: text.slice(0, 26), key: text.slice(26)} : null
}
