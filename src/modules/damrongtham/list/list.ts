// The filters and query parameters of the list of matters.

import {idPattern} from '#lib'
import {arabicDigits, cleanText} from '#thai'
import {withQuery} from '#web'
import {choiceFilter, readFilters, yearFilter} from '#web/fields'
import {mattersPath} from '../matter/matter.ts'

export const matterPageSize = 50

export const matterFilterNames = ['state', 'year', 'district', 'topic', 'channel', 'nature', 'concern'] as const
export type MatterListQuery = Partial<Record<(typeof matterFilterNames)[number] | 'q' | 'before', string>>

/** The value of the `district` filter that selects matters without a location. */
export const noDistrictFilter = '-'

export function parseMatterListQuery(query: Record<string, string>): MatterListQuery {
  const {year} = readFilters(query, {year: yearFilter, concern: choiceFilter(['unasked'])})
  const pairs = [...matterFilterNames, 'q', 'before'].map(
    (name) => [name, name === 'year' ? String(year ?? '') : cleanText(query[name] ?? '').slice(0, 100)] as const,
  )
  return Object.fromEntries(pairs.filter(([name, value]) => (name === 'before' ? idPattern : /./).test(value)))
}

export const matterListPath = (params: Partial<Record<keyof MatterListQuery, string | undefined>>): string =>
  withQuery(mattersPath, params)

export type MatterNumber = {number: number; fiscalYear: number}

/** Parses a matter number such as `12/2570` or `12/70`, in Arabic or Thai digits. */
export function parseMatterNumber(text: string): MatterNumber | null {
  const [, number, year] = /^(\d{1,7}) ?\/ ?(\d{4}|\d{2})$/.exec(arabicDigits(cleanText(text))) ?? []
  return year ? {number: Number(number), fiscalYear: Number(year.padStart(4, '25'))} : null
}
