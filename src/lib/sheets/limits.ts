// The limits for spreadsheet files. Sizes are measured while reading, because the sizes that a file declares are not
// trusted.
import {type Message, Refusal} from '#lib'

const megabyte = 1024 * 1024

export const sheetLimits = {
  fileBytes: 64 * megabyte,
  /** The size limit for `.xls` and `.xlsb` files, which are loaded into memory whole. */
  binaryBytes: 8 * megabyte,
  /** The time limit for parsing an `.xls` or `.xlsb` file, because a damaged file can make the parser run forever. */
  binaryMs: 60_000,
  inflatedBytes: 500 * megabyte,
  /** The maximum number of non-empty rows in all visible sheets together. */
  rows: 200_000,
  /**
   * The number of rows per sheet that stay uncompressed. Further rows are compressed, and only `readLargeTable` reads
   * them.
   */
  unpackedRows: Number.POSITIVE_INFINITY,
  columns: 200,
  sheets: 200,
  /**
   * The maximum length of one XML tag or text. A cell holds at most 32,767 characters and a row 200 cells, so anything
   * longer is not a valid workbook.
   */
  runOfCharacters: 8 * megabyte,
  workerMemoryMb: 640,
} as const

export type SheetLimits = {readonly [Name in keyof typeof sheetLimits]: number}

/** The extra rows allowed beyond a table's record limit, for titles, totals and other sheets. */
export const extraRowAllowance = 20_000

/** The highest row number that spreadsheet programs support. */
export const maxSheetRowNumber = 1_048_576

/** The maximum number of characters that spreadsheet programs allow in a cell. */
export const maxCellCharacters = 32_767

/** Builds the help text for a spreadsheet upload field, which states the accepted file types and their limits. */
export const sheetLimitsMessage = (rows: number = sheetLimits.rows): Message => ({
  key: 'sheet.limits',
  values: {
    mb: sheetLimits.fileBytes / megabyte,
    binaryMb: sheetLimits.binaryBytes / megabyte,
    rows,
    columns: sheetLimits.columns,
    sheets: sheetLimits.sheets,
  },
})

export const corruptSheetRefusal = () => new Refusal('invalid', {key: 'sheet.corrupt'})

export const encryptedSheetRefusal = () => new Refusal('invalid', {key: 'sheet.encrypted'})

export const unreadableBinaryRefusal = () => new Refusal('invalid', {key: 'sheet.binaryUnread'})

export const binaryWorkbookTooLargeRefusal = (bytes: number) =>
  new Refusal('too-large', {key: 'sheet.binaryTooLarge', values: {mb: Math.round(bytes / megabyte)}})

export const tooManyRowsRefusal = (rows: number) => new Refusal('too-large', {key: 'sheet.tooManyRows', values: {rows}})

export const tooManyColumnsRefusal = (columns: number) =>
  new Refusal('too-large', {key: 'sheet.tooManyColumns', values: {columns}})

export const tooManySheetsRefusal = (sheets: number) =>
  new Refusal('too-large', {key: 'sheet.tooManySheets', values: {sheets}})

export const unzippedSizeTooLargeRefusal = (bytes: number) =>
  new Refusal('too-large', {key: 'sheet.inflatesTooFar', values: {mb: Math.round(bytes / megabyte)}})

/** Refuses a file that is too large before reading anything in it. */
export function checkFileSize(bytes: {readonly length: number}, maxBytes: number = sheetLimits.fileBytes): void {
  if (bytes.length <= maxBytes) return
  throw new Refusal('too-large', {key: 'sheet.fileTooLarge', values: {mb: Math.round(maxBytes / megabyte)}})
}
