// Writes an .xlsx workbook with one sheet as a stream, so that only the current chunk of rows is in memory.
import {streamZip} from '#lib/zip'
import {buildWorksheetOpeningXml, buildXlsxBoilerplateParts} from './workbook-frame.ts'
import {buildXlsxRowXml, cellStyleIds, columnName, type ExportCellValue, type NumberFormat} from './written-cell.ts'

type Workbook = {
  sheet: string
  headings: readonly string[]
  /** The widths of the columns in characters; by default they suit the headings. */
  widths?: readonly (number | undefined)[]
  /** The formats of the columns' numbers. A column without one, such as a year, has no separators. */
  numberFormats?: readonly (NumberFormat | undefined)[]
  /** Long texts wrap. */
  wrap?: boolean
  /** Footnotes under the rows. They begin with an asterisk, by which an import knows that they are not data. */
  notes?: readonly string[]
  rows: Iterable<readonly ExportCellValue[]> | AsyncIterable<readonly ExportCellValue[]>
}

/** The number of rows per chunk, small enough not to delay other requests. */
const rowsAtOnce = 100

/** A fixed timestamp for zip entries (the earliest that the format allows), so that equal content gives equal bytes. */
const fixedTimestamp = {mtime: new Date(1980, 0, 1), forceDosTimestamp: true}

/** Returns a workbook as a complete `.xlsx` file in memory. */
export const writeWorkbook = async (workbook: Workbook): Promise<Uint8Array> =>
  Buffer.concat(await Array.fromAsync(streamWorkbook(workbook)))

/** Streams a workbook as `.xlsx`. The headings are bold and frozen in row 1, and the data starts in row 2. */
export function streamWorkbook(workbook: Workbook): AsyncGenerator<Uint8Array> {
  const frame = buildXlsxBoilerplateParts(workbook.sheet).map(([name, xml]) => ({name, content: Buffer.from(xml)}))
  const parts = [...frame, {name: 'xl/worksheets/sheet1.xml', content: sheetPieces(workbook)}]
  return streamZip(parts.map((part) => ({...part, options: fixedTimestamp})))
}

async function* sheetPieces(workbook: Workbook): AsyncGenerator<Buffer> {
  const {headings, rows, wrap} = workbook
  const textStyle = wrap ? cellStyleIds.wrapped : cellStyleIds.text
  let row = 1
  let xml = buildWorksheetOpeningXml(headings, workbook.widths) + buildXlsxRowXml(row, headings, cellStyleIds.heading)
  for await (const cells of rows) {
    row += 1
    xml += buildXlsxRowXml(row, cells, textStyle, workbook.numberFormats)
    if (row % rowsAtOnce !== 0) continue
    yield Buffer.from(xml)
    xml = ''
  }
  for (const [index, note] of (workbook.notes ?? []).entries())
    xml += buildXlsxRowXml(row + 2 + index, [`* ${note}`], cellStyleIds.text)
  yield Buffer.from(`${xml}</sheetData>${filter(headings.length, row)}</worksheet>`)
}

const filter = (columns: number, rows: number) =>
  columns === 0 ? '' : `<autoFilter ref="A1:${columnName(columns - 1)}${rows}"/>`
