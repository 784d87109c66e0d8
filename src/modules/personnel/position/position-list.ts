// The filter and sort order of the position list, parsed from the URL's query parameters.

import type {Query} from '../official/list/list.ts'
import {personnelTypes} from '../official/official.ts'
import {occupancies} from './position.ts'
import {positionLevels, positionTypes} from './position-level.ts'

export const pageSize = 50

/** The sort orders of the list: numerically by position number (2 before 10), or by title. */
export const orders = ['number', 'title'] as const

/** The allowed values of each fixed-choice filter, by query parameter name. */
export const choices = {kind: personnelTypes, type: positionTypes, level: positionLevels, state: occupancies} as const
export type Choice = keyof typeof choices
export const choiceNames = Object.keys(choices) as Choice[]

export type PositionFilter = {
  text: string
  unit: string
  ministry: string
  only: Partial<Record<Choice, string>>
  order: (typeof orders)[number]
}

export type Place = {key: string; id: string}

export function readPositionFilter(query: Query): PositionFilter {
  const only: PositionFilter['only'] = {}
  for (const name of choiceNames) {
    const found = (choices[name] as readonly string[]).find((value) => value === query[name])
    if (found) only[name] = found
  }
  const text = (query.q ?? '').trim().slice(0, 255)
  const order = orders.find((each) => each === query.order) ?? 'number'
  return {text, unit: (query.unit ?? '').slice(0, 26), ministry: (query.ministry ?? '').slice(0, 255), only, order}
}

/** Converts the filter to query parameters, omitting the parameter named `without`. */
export function fieldsOf({text, unit, ministry, only, order}: PositionFilter, without = ''): [string, string][] {
  const all = Object.entries({q: text, unit, ministry, ...only, order: order === 'number' ? '' : order})
  return all.filter(([name, value]) => value !== '' && name !== without)
}

export const cursorOf = ({key, id}: Place): string => Buffer.from(`${id}${key}`).toString('base64url')

/** Decodes a pagination cursor from the URL. Returns null if it is missing or malformed. */
export function readPlace(cursor: string | undefined): Place | null {
  const text = Buffer.from((cursor ?? '').slice(0, 512), 'base64url').toString('latin1')
  return text.length < 26 ? null : {id: text.slice(0, 26), key: text.slice(26)}
}
