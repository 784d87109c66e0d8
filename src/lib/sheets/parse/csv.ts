// Reads CSV files (RFC 4180) as spreadsheets and old systems write them.
import {Refusal} from '#lib'
import {decodedTextToCell, decodeTextChunks, type Sheet, type SheetLimits} from '#lib/sheets'
import {assertCsvRowLimit} from './count-rows.ts'
import {findSeparator} from './separator.ts'
import {SheetBuilder} from './sheet-builder.ts'

type Separator = string | null

/** The number of text chunks read in advance, which covers the sample that `findSeparator` examines. */
const piecesInHead = 7
const quote = '"'
const separatorLine = /^"?sep=([^"\r\n])"?\1*(?:\r\n?|\n)/i

/**
 * Parses a CSV file as one sheet. Rows are numbered as in a spreadsheet: empty lines count, whereas line breaks within
 * quotes and a leading `sep=;` line do not.
 */
export function parseCsvSheets(bytes: Uint8Array, limits: SheetLimits): Sheet[] {
  const pieces = decodeTextChunks(bytes)
  const head = Array.from({length: piecesInHead}, () => pieces.next().value).join('')
  const [line = '', named] = separatorLine.exec(head) ?? []
  const text = head.slice(line.length)
  assertCsvRowLimit(bytes, limits.rows)
  const built = new SheetBuilder(limits)
  for (const {row, cells} of records(text, pieces, named ?? findSeparator(text))) {
    for (let at = 0; at < cells.length; at += 1) built.add(at, decodedTextToCell(cells[at]!))
    built.endRow(row)
  }
  built.endSheet('')
  return built.sheets
}

type Record = {row: number; cells: string[]}

/**
 * Parses CSV text that arrives in chunks, and yields each row's number and cells.
 * @throws Refusal invalid, naming the row in which a quote is never closed
 */
function* records(head: string, pieces: Iterator<string>, separator: Separator): Generator<Record, void> {
  let text = head
  let at = 0
  for (let row = 1; at < text.length; row += 1) {
    const cells: string[] = []
    for (;;) {
      const field = text[at] === quote ? quotedField(text, at, pieces, row) : textFormula(text, at)
      text = field.text
      const end = fieldEnd(text, field.end, separator)
      cells.push(unescapeValue(field.value + text.slice(field.end, end)))
      at = end + 1
      if (text[end] !== separator) break
    }
    if (text[at - 1] === '\r' && text[at] === '\n') at += 1
    yield {row, cells}
    if (at < text.length) continue
    text = pieces.next().value ?? ''
    at = 0
  }
}

function fieldEnd(text: string, from: number, separator: Separator): number {
  let end = from
  while (end < text.length && text[end] !== separator && text[end] !== '\n' && text[end] !== '\r') end += 1
  return end
}

/** A parsed CSV field. `end` is its end position in `text`, which can be a later chunk if the field has line breaks. */
type Field = {value: string; text: string; end: number}

function quotedField(first: string, start: number, pieces: Iterator<string>, row: number): Field {
  let text = first
  let value = ''
  let from = start + 1
  for (;;) {
    const end = text.indexOf(quote, from)
    if (end < 0) {
      const next = pieces.next()
      if (next.done) throw new Refusal('invalid', {key: 'sheet.quoteOpen', values: {row}})
      value += text.slice(from)
      text = next.value
      from = 0
      continue
    }
    value += text.slice(from, end)
    if (text[end + 1] !== quote) return {value, text, end: end + 1}
    value += quote
    from = end + 2
  }
}

const formulaOfText = /="[^"\r\n]*"/y

/** Reads a text formula such as `="25,470"` as one field, even if it contains the separator. */
function textFormula(text: string, start: number): Field {
  if (text[start] !== '=') return {value: '', text, end: start}
  formulaOfText.lastIndex = start
  const value = formulaOfText.exec(text)?.[0] ?? ''
  return {value, text, end: start + value.length}
}

/**
 * Removes spreadsheet escaping from a value: the apostrophe that Mukda's exports put before formula-like text, and the
 * `="0011"` wrapper that other systems use to keep leading zeros.
 */
function unescapeValue(value: string): string {
  if (value[0] === '=') return /^="([^"]*)"$/.exec(value)?.[1] ?? value
  return value[0] === "'" && /^'+[=+\-@\t\r]/.test(value) ? value.slice(1) : value
}
