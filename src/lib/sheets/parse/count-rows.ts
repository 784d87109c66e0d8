// Quickly rejects a large file with too many rows before its cells are parsed. Only rows that certainly have a value
// are counted here, and the exact count follows during parsing.
import {decodeTextChunks, tooManyRowsRefusal} from '#lib/sheets'
import type {ZipParts} from './zip-parts.ts'

/** Files smaller than this are not counted in advance, because parsing them takes only a moment. */
const minBytesToCount = 2 * 1024 * 1024
const rowEnd = '</row>'

/**
 * Rejects a workbook with more than `maxRows` rows. The sheets are decompressed for a full count only if an estimate
 * from their first chunk is near the limit.
 */
export async function assertXlsxRowLimit(parts: ZipParts, sheets: readonly string[], maxRows: number): Promise<void> {
  if (sheets.reduce((sum, sheet) => sum + parts.size(sheet), 0) < minBytesToCount) return
  let expected = 0
  for (const sheet of sheets)
    for await (const first of parts.read(sheet)) {
      expected += (countFilledRows(latin1(first)) * parts.size(sheet)) / first.length
      break
    }
  if (expected > maxRows * 0.9) await countRowTags(parts, sheets, maxRows)
}

async function countRowTags(parts: ZipParts, sheets: readonly string[], maxRows: number): Promise<void> {
  let rows = 0
  for (const sheet of sheets) {
    let rest = ''
    for await (const piece of parts.read(sheet)) {
      const xml = latin1(piece)
      const first = xml.indexOf(rowEnd) + rowEnd.length
      rows += countFilledRows(rest + xml.slice(0, first)) + countFilledRows(xml.slice(first))
      if (rows > maxRows) throw tooManyRowsRefusal(maxRows)
      rest = xml.slice(xml.lastIndexOf(rowEnd) + rowEnd.length)
    }
  }
}

const latin1 = (piece: Uint8Array) => Buffer.from(piece.buffer, piece.byteOffset, piece.length).toString('latin1')

const ends = /<\/row>/g
const values = /<[vt](?: [^<>]*)?>([^<]+)</g

function countFilledRows(xml: string): number {
  let rows = 0
  for (let from = 0; ends.test(xml); from = ends.lastIndex) if (hasValue(xml.slice(from, ends.lastIndex))) rows += 1
  return rows
}

/**
 * Whether a row's raw XML proves that the row is not empty. One cell value is no proof, because it may be the index of
 * the empty string in the shared string table. Of two different values, at least one must be real.
 */
function hasValue(row: string): boolean {
  values.lastIndex = 0
  const first = values.exec(row)
  for (let next = first; next; next = values.exec(row)) if (next[1] !== first?.[1]) return true
  return false
}

/**
 * Rejects a CSV file with more than `maxRows` rows, counting the lines that end outside quotes and have a letter or
 * digit.
 */
export function assertCsvRowLimit(bytes: Uint8Array, maxRows: number): void {
  if (bytes.length < minBytesToCount) return
  const lines = decodeTextChunks(bytes)
    .flatMap((text) => text.split('\n'))
    .take(maxRows * 2)
  let rows = 0
  let quotes = 0
  for (const line of lines) {
    for (let at = line.indexOf('"'); at >= 0; at = line.indexOf('"', at + 1)) quotes += 1
    if (quotes % 2 === 0 && /[\wก-๙]/.test(line)) rows += 1
    if (rows > maxRows) throw tooManyRowsRefusal(maxRows)
  }
}
