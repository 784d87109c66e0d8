// The limits of a file. Sizes are counted while reading; what the file says about itself is not trusted.
import {type Message, Refusal} from '#lib'

const megabyte = 1024 * 1024

export const limits = {
  fileBytes: 64 * megabyte,
  /** `.xls` and `.xlsb`, which are held in memory whole. */
  binaryBytes: 8 * megabyte,
  /** A damaged one may keep the library busy for ever. */
  binaryMs: 60_000,
  inflatedBytes: 500 * megabyte,
  /** Rows with a value, of all visible sheets together. */
  rows: 200_000,
  /** Of each sheet; further ones are packed, and only `readLargeTable` reads those. */
  unpackedRows: Number.POSITIVE_INFINITY,
  columns: 200,
  sheets: 200,
  /** A cell holds at most 32,767 characters and a row 200 cells, so a longer run of characters is no workbook. */
  runOfCharacters: 8 * megabyte,
  workerMemoryMb: 640,
} as const

export type Limits = {readonly [Name in keyof typeof limits]: number}

/** Titles, totals and other sheets are no records, so a file may have more rows than its table. */
export const rowsBeside = 20_000

/** No spreadsheet shows a row below this one. */
export const lastRow = 1_048_576

/** No spreadsheet holds more characters in a cell. */
export const longestText = 32_767

/** The kinds of file and their limits in one sentence, for a page that asks for a table. */
export const limitsMessage = (rows: number = limits.rows): Message => ({
  key: 'sheet.limits',
  values: {
    mb: limits.fileBytes / megabyte,
    binaryMb: limits.binaryBytes / megabyte,
    rows,
    columns: limits.columns,
    sheets: limits.sheets,
  },
})

export const corrupt = () => new Refusal('invalid', {key: 'sheet.corrupt'})

export const encrypted = () => new Refusal('invalid', {key: 'sheet.encrypted'})

export const unreadBinary = () => new Refusal('invalid', {key: 'sheet.binaryUnread'})

export const binaryTooLarge = (bytes: number) =>
  new Refusal('too-large', {key: 'sheet.binaryTooLarge', values: {mb: Math.round(bytes / megabyte)}})

export const tooManyRows = (rows: number) => new Refusal('too-large', {key: 'sheet.tooManyRows', values: {rows}})

export const tooManyColumns = (columns: number) =>
  new Refusal('too-large', {key: 'sheet.tooManyColumns', values: {columns}})

export const tooManySheets = (sheets: number) =>
  new Refusal('too-large', {key: 'sheet.tooManySheets', values: {sheets}})

export const inflatesTooFar = (bytes: number) =>
  new Refusal('too-large', {key: 'sheet.inflatesTooFar', values: {mb: Math.round(bytes / megabyte)}})

/** Refuses a file that is too large before reading anything in it. */
export function checkFileSize(bytes: {readonly length: number}, most: number = limits.fileBytes): void {
  if (bytes.length <= most) return
  throw new Refusal('too-large', {key: 'sheet.fileTooLarge', values: {mb: Math.round(most / megabyte)}})
}
