// A list for export: sent at once when it is short, written by a job when it is long.

import {type Caller, type Deps, type NewEvent, translateGlossaryTermsToEnglish} from '#core'
import {type WorkbookChart, writeWorkbookWithChart} from '#lib/chart'
import {type ExportCellValue, type NumberFormat, streamCsv, streamWorkbook} from '#lib/sheets'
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
  numberFormats?: readonly (NumberFormat | undefined)[]
  /** An editable chart, for a table of texts and numbers. A CSV file has none. */
  chart?: WorkbookChart | null
  wrap?: boolean
  /** Footnotes under the rows of a workbook. A CSV file has none. */
  notes?: readonly string[]
  /** Keeps Thai terms in an English workbook, because an import reads the values or they are evidence. */
  keepsStoredValues?: boolean
  rows: Iterable<readonly ExportCellValue[]> | AsyncIterable<readonly ExportCellValue[]>
  /** The number of rows, where it is known before they are read. */
  count: number | null
  /** The event recorded when somebody exports this many rows, or one event for each secret record among them. */
  eventOf(count: number): NewEvent | NewEvent[]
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

/**
 * Translates the stored Thai terms in a workbook for an English reader, as pages do. A CSV file is for programs, and a
 * sheet whose first heading is Thai is for an import or a Thai agency, so both keep their values.
 */
export function translateSheet(sheet: SpreadsheetExport, lang: Lang, form: ExportFileFormat): SpreadsheetExport {
  const isThaiSheet = /\p{Script=Thai}/u.test(sheet.headings[0] ?? '')
  if (lang === 'th' || form === 'csv' || isThaiSheet || sheet.keepsStoredValues) return sheet
  return {...sheet, name: translateGlossaryTermsToEnglish(sheet.name), ...translateTable(sheet, lang)}
}

type Table = Pick<SpreadsheetExport, 'headings' | 'rows'>

/** Translates the stored Thai terms in a table's headings and cells. */
export function translateTable({headings, rows}: Table, lang: Lang): Table {
  if (lang === 'th') return {headings, rows}
  async function* translatedRows() {
    for await (const row of rows)
      yield row.map((cell) => (typeof cell === 'string' ? translateGlossaryTermsToEnglish(cell) : cell))
  }
  return {headings: headings.map(translateGlossaryTermsToEnglish), rows: translatedRows()}
}

type SheetContent = Omit<SpreadsheetExport, 'name' | 'count' | 'eventOf'>

async function* streamTableWithChart(content: SheetContent, chart: WorkbookChart): AsyncGenerator<Uint8Array> {
  const {sheet, headings, numberFormats, notes} = content
  const rows = await Array.fromAsync(content.rows, (cells) =>
    cells.map((cell) => (cell && typeof cell === 'object' ? cell.date : cell)),
  )
  yield await writeWorkbookWithChart({sheet, headings, numberFormats, notes, rows, chart})
}

/** Generates the CSV or XLSX file in chunks. */
export function streamSheetChunks(content: SheetContent, form: ExportFileFormat) {
  if (form === 'csv') return streamCsv(content)
  return content.chart ? streamTableWithChart(content, content.chart) : streamWorkbook(content)
}
