// Writes an .xlsx workbook with one sheet while its rows are still to come: only the present piece is in memory.
import {Readable} from 'node:stream'
import {ZipFile} from 'yazl'
import {sheetHead, workbookFrame} from './workbook-frame.ts'
import {columnName, rowXml, styleOf, type WrittenCell} from './written-cell.ts'

type Workbook = {
  sheet: string
  headings: readonly string[]
  /** The widths of the columns in characters; by default they suit the headings. */
  widths?: readonly (number | undefined)[]
  /** Long texts wrap. */
  wrap?: boolean
  rows: Iterable<readonly WrittenCell[]> | AsyncIterable<readonly WrittenCell[]>
}

/** Few enough that nobody has to wait while they are written. */
const rowsAtOnce = 100

/** The first day a zip file can name. It is always the same, so that equal content gives equal bytes. */
const written = {mtime: new Date(1980, 0, 1), forceDosTimestamp: true}

/** A whole `.xlsx`. */
export const writeWorkbook = async (workbook: Workbook): Promise<Uint8Array> =>
  Buffer.concat(await Array.fromAsync(workbookPieces(workbook)))

/** The same, piece by piece. The headings are bold in row 1 and stay in view; the rows follow from row 2. */
export async function* workbookPieces(workbook: Workbook): AsyncGenerator<Uint8Array> {
  const zip = new ZipFile()
  const pieces = zip.outputStream as Readable
  const sheet = Readable.from(sheetPieces(workbook), {highWaterMark: 1})
  sheet.on('error', (error) => pieces.destroy(error))
  for (const [name, xml] of workbookFrame(workbook.sheet)) zip.addBuffer(Buffer.from(xml), name, written)
  zip.addReadStream(sheet, 'xl/worksheets/sheet1.xml', written)
  zip.end()
  try {
    yield* pieces
  } finally {
    sheet.destroy()
  }
}

async function* sheetPieces(workbook: Workbook): AsyncGenerator<Buffer> {
  const {headings, rows, wrap} = workbook
  const textStyle = wrap ? styleOf.wrapped : styleOf.text
  let row = 1
  let xml = sheetHead(headings, workbook.widths) + rowXml(row, headings, styleOf.heading)
  for await (const cells of rows) {
    row += 1
    xml += rowXml(row, cells, textStyle)
    if (row % rowsAtOnce !== 0) continue
    yield Buffer.from(xml)
    xml = ''
  }
  yield Buffer.from(`${xml}</sheetData>${filter(headings.length, row)}</worksheet>`)
}

const filter = (columns: number, rows: number) =>
  columns === 0 ? '' : `<autoFilter ref="A1:${columnName(columns - 1)}${rows}"/>`
