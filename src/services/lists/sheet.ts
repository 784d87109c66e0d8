// A list for export: sent at once when it is short, written by a job when it is long.

import type {Caller, Deps, Tx} from '#core'
import {type ExportCellValue, streamCsv, streamWorkbook} from '#lib/sheets'
import type {Lang} from '#thai'

/** The maximum number of rows exported within a request. Longer lists are exported by a background job. */
export const maxDirectExportRows = 20_000

export type ExportFileFormat = 'xlsx' | 'csv'

export type SpreadsheetExport = {
  /** The file's name without its extension. */
  name: string
  /** The name of the sheet in a workbook. */
  sheet: string
  headings: readonly string[]
  widths?: readonly (number | undefined)[]
  wrap?: boolean
  rows: Iterable<readonly ExportCellValue[]> | AsyncIterable<readonly ExportCellValue[]>
  /** The number of rows, where it is known before they are read. */
  count: number | null
  /** The event recorded when somebody exports this many rows. */
  eventOf(count: number): Parameters<Tx['record']>[0]
}

/** The parameters of an export. `query` is the query string of the list as it was displayed. */
export type SpreadsheetExportParams = {query: Record<string, string>; lang: Lang}

/**
 * Loads a sheet with the rows that the caller may export now.
 * @throws Refusal forbidden
 */
export type SpreadsheetExportLoader = (
  deps: Deps,
  caller: Caller,
  query: SpreadsheetExportParams,
) => Promise<SpreadsheetExport>

export const mediaTypes: Record<ExportFileFormat, string> = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv; charset=utf-8',
}

/** Generates the CSV or XLSX file in chunks. */
export const streamSheetChunks = (
  {sheet, headings, widths, wrap, rows}: Pick<SpreadsheetExport, 'sheet' | 'headings' | 'widths' | 'wrap' | 'rows'>,
  form: ExportFileFormat,
) => (form === 'csv' ? streamCsv({headings, rows}) : streamWorkbook({sheet, headings, widths, wrap, rows}))
