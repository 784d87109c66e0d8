// Writes CSV files that any spreadsheet opens with the right characters, and that contain no formula.
import {formatDay} from '#thai'
import type {ExportCellValue} from './written-cell.ts'

const byteOrderMark = '\ufeff'
const rowsAtOnce = 1000

type Table = {
  headings: readonly string[]
  rows: Iterable<readonly ExportCellValue[]> | AsyncIterable<readonly ExportCellValue[]>
}

/**
 * Streams a table as CSV (RFC 4180, UTF-8 with byte order mark, CRLF). Text that a spreadsheet would treat as a formula
 * (beginning with = + - @, a tab or a carriage return) is prefixed with an apostrophe. Numbers are unchanged.
 */
export async function* streamCsv({headings, rows}: Table): AsyncGenerator<Uint8Array> {
  let text = byteOrderMark + formatCsvLine(headings)
  let count = 0
  for await (const row of rows) {
    text += formatCsvLine(row)
    count += 1
    if (count % rowsAtOnce !== 0) continue
    yield Buffer.from(text, 'utf8')
    text = ''
    await new Promise((resolve) => setImmediate(resolve))
  }
  yield Buffer.from(text, 'utf8')
}

/** Returns a table as a complete CSV file in memory. */
export const writeCsv = async (table: Table): Promise<Uint8Array> =>
  Buffer.concat(await Array.fromAsync(streamCsv(table)))

const formatCsvLine = (cells: readonly ExportCellValue[]) => `${cells.map(formatCsvField).join(',')}\r\n`

function formatCsvField(cell: ExportCellValue): string {
  if (cell === null) return ''
  if (typeof cell === 'number') return String(cell)
  const text = typeof cell === 'string' ? escapeFormula(cell) : formatDay(cell.date, 'th', 'short')
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

const escapeFormula = (text: string) => (/^'*[=+\-@\t\r]/.test(text) ? `'${text}` : text)
