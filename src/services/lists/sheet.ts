// A list for export: sent at once when it is short, written by a job when it is long.

import type {Caller, Deps, Tx} from '#core'
import {csvPieces, type WrittenCell, workbookPieces} from '#lib/sheets'
import type {Lang} from '#thai'

/** The most rows that a page sends at once; longer lists are written by a job. */
export const mostDirect = 20_000

export type SheetForm = 'xlsx' | 'csv'

export type Sheet = {
  /** The file's name without its extension. */
  name: string
  /** The name of the sheet in a workbook. */
  sheet: string
  headings: readonly string[]
  widths?: readonly (number | undefined)[]
  wrap?: boolean
  rows: Iterable<readonly WrittenCell[]> | AsyncIterable<readonly WrittenCell[]>
  /** The number of rows, where it is known before they are read. */
  count: number | null
  /** The event recorded when somebody exports this many rows. */
  eventOf(count: number): Parameters<Tx['record']>[0]
}

/** `query`: the query of the list as it was shown. */
export type SheetQuery = {query: Record<string, string>; lang: Lang}

/** The rows this caller may export now. @throws Refusal forbidden */
export type SheetOf = (deps: Deps, caller: Caller, query: SheetQuery) => Promise<Sheet>

export const mediaTypes: Record<SheetForm, string> = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv; charset=utf-8',
}

/** The content of the file, piece by piece. */
export const piecesOf = (
  {sheet, headings, widths, wrap, rows}: Pick<Sheet, 'sheet' | 'headings' | 'widths' | 'wrap' | 'rows'>,
  form: SheetForm,
) => (form === 'csv' ? csvPieces({headings, rows}) : workbookPieces({sheet, headings, widths, wrap, rows}))
