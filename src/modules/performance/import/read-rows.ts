// The rows of a preview of indicators or results.

import {type Message, Refusal} from '#lib'
import type {TableRow} from '#lib/tables'
import type {AtColumn} from '#services/imports'
import {arabicDigits, cleanText} from '#thai'
import {type Fields, parseFields} from '#web'
import type {IndicatorTable} from '../tables.ts'
import type {Column} from './columns.ts'

/** A row and what will happen to it. `empty`: a result that is not filled in yet. */
export type ReadRow<Input> = {
  row: number
  sheet?: string
  name: string
  problems: AtColumn[]
  emptied?: string[]
  doubts?: Message[]
  /** The result that was read and the stored result, for the preview. */
  figures?: Pick<IndicatorTable, 'direction'> & {value: number | null; before: number | null}
} & ({outcome: 'new' | 'changed' | 'same'; input: Input} | {outcome: 'refused' | 'empty'; input: null})

export const bare = (text: string): string => arabicDigits(cleanText(text)).replace(/\s/g, '')

/** The headings of the empty cells that delete a stored value. */
export const emptiedBy = ({values}: TableRow, columns: readonly Column[], stored: Record<string, unknown>): string[] =>
  columns.filter(({field}) => values[field] === '' && stored[field] != null).map(({heading}) => heading)

/** Reads the cells of a row by the fields of the form. `data` is null if they have problems. */
export function parseRow<F extends Fields>(fields: F, cells: Record<string, unknown>) {
  try {
    return {data: parseFields(fields, cells), problems: []}
  } catch (error) {
    if (error instanceof Refusal) return {data: null, problems: error.problems}
    throw error
  }
}
