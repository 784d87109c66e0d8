// The filters and query parameters of the list of matters.

import {idPattern} from '#lib'
import {arabicDigits, cleanText} from '#thai'
import {withQuery} from '#web'
import {mattersPath} from '../matter/matter.ts'

export const atOnce = 50

export const filters = ['state', 'year', 'district', 'topic', 'channel', 'nature', 'concern'] as const
export type ListQuery = Partial<Record<(typeof filters)[number] | 'q' | 'before', string>>

/** The value of the `district` filter that selects matters without a location. */
export const nowhere = '-'

export function parseQuery(query: Record<string, string>): ListQuery {
  const pairs = [...filters, 'q', 'before'].map((name) => [name, cleanText(query[name] ?? '').slice(0, 100)] as const)
  const fits = {year: /^\d{4}$/, concern: /^unasked$/, before: idPattern} as Record<string, RegExp>
  return Object.fromEntries(pairs.filter(([name, value]) => (fits[name] ?? /./).test(value)))
}

export const listPath = (params: Partial<Record<keyof ListQuery, string | undefined>>): string =>
  withQuery(mattersPath, params)

export type MatterNumber = {number: number; fiscalYear: number}

/** Parses a matter number such as `12/2570` or `12/70`, in Arabic or Thai digits. */
export function readNumber(text: string): MatterNumber | null {
  const [, number, year] = /^(\d{1,7}) ?\/ ?(\d{4}|\d{2})$/.exec(arabicDigits(cleanText(text))) ?? []
  return year ? {number: Number(number), fiscalYear: Number(year.padStart(4, '25'))} : null
}
