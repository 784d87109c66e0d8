// Shared types and parsing for the preview rows of an indicator or result import.

import {type Message, Refusal} from '#lib'
import type {TableRow} from '#lib/tables'
import type {ColumnProblem} from '#services/imports'
import {arabicDigits, cleanText} from '#thai'
import {type Fields, parseFields} from '#web'
import type {IndicatorTable} from '../tables.ts'
import type {AgreementImportColumn} from './columns.ts'

/** A parsed row with the outcome that importing it will have. `empty` means a result that has not been filled in. */
export type AgreementImportRow<Input> = {
  row: number
  sheet?: string
  name: string
  problems: ColumnProblem[]
  emptied?: string[]
  doubts?: Message[]
  /**
   * The indicator's result in the uploaded row (`value`) and its currently stored result (`before`), for the import
   * preview.
   */
  figures?: Pick<IndicatorTable, 'direction'> & {value: number | null; before: number | null}
} & ({outcome: 'new' | 'changed' | 'same'; input: Input} | {outcome: 'refused' | 'empty'; input: null})

export const normaliseImportText = (text: string): string => arabicDigits(cleanText(text)).replace(/\s/g, '')

/** Returns the headings of a row's empty cells that would erase a stored value. */
export const listClearedColumns = (
  {values}: TableRow,
  columns: readonly AgreementImportColumn[],
  stored: Record<string, unknown>,
): string[] => columns.filter(({field}) => values[field] === '' && stored[field] != null).map(({heading}) => heading)

/** Parses a row's cells with the schemas of form fields. `data` is null if any cell is invalid. */
export function parseRowWithFields<F extends Fields>(fields: F, cells: Record<string, unknown>) {
  try {
    return {data: parseFields(fields, cells), problems: []}
  } catch (error) {
    if (error instanceof Refusal) return {data: null, problems: error.problems}
    throw error
  }
}
