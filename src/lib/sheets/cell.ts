// The types for spreadsheet cells, rows and sheets.
import {type Day, formatDay} from '#thai'

/** A cell that is shown as a date. */
export type DateCell = {date: Day}

/**
 * A cell without a readable value: an error, a formula that was never calculated, a date that does not exist, or bytes
 * that are no text.
 */
export type UnreadableCell = {bad: 'error' | 'formula' | 'date' | 'bytes'; text: string}

/**
 * The value of a spreadsheet cell. Null is empty, text is exactly as in the file, and a number formatted as a date is a
 * `DateCell`.
 */
export type Cell = null | string | number | DateCell | UnreadableCell

/**
 * A spreadsheet row that has at least one value. `row` is its displayed number. `hidden` means hidden manually or by a
 * filter, and `struck` that one of its values is struck through.
 */
export type Row = {row: number; cells: readonly Cell[]; hidden?: true; struck?: true}

/**
 * A range of merged cells, whose value is in the first cell. Rows count from 1 and columns from 0, with both ends
 * included.
 */
export type MergedRange = {top: number; left: number; bottom: number; right: number}

/**
 * A compressed block of spreadsheet rows, numbered `first` to `last` (see `packRows`). `hasWords` is true if any row in
 * the block looks like column headings.
 */
export type PackedRows = {first: number; last: number; hasWords: boolean; bytes: Uint8Array}

export type Sheet = {
  name: string
  rows: readonly Row[]
  /** The remaining rows in compressed form, if the sheet has more than `sheetLimits.unpackedRows`. */
  packed?: readonly PackedRows[]
  /** Whether the workbook counts dates from 1904, which matters if a number must be read as a date. */
  from1904: boolean
  merges?: readonly MergedRange[]
  /** The zero-based indexes of the hidden columns. */
  hiddenColumns?: readonly number[]
  /** A hidden sheet is not read, and has no rows. */
  hidden?: true
}

export const isDateCell = (cell: Cell): cell is DateCell => typeof cell === 'object' && cell !== null && 'date' in cell

export const isUnreadableCell = (cell: Cell): cell is UnreadableCell =>
  typeof cell === 'object' && cell !== null && 'bad' in cell

const looksLikeData = (cell: Cell) =>
  typeof cell === 'string' ? /[\d๐-๙]{4}/.test(cell) : isDateCell(cell) || (typeof cell === 'number' && cell > 100)

/** Whether a row looks like column headings: it has several cells, and no date or large number. */
export const looksLikeHeadingRow = ({cells}: Row): boolean => cells.length > 1 && !cells.some(looksLikeData)

/** A cell as text: a number in plain digits, a day as `5 มี.ค. 2531`, the original text of what could not be read. */
export function formatCellAsText(cell: Cell | undefined): string {
  if (cell === null || cell === undefined) return ''
  if (typeof cell === 'string') return cell
  if (typeof cell === 'number') return formatNumberWithoutExponent(cell)
  return 'date' in cell ? formatDay(cell.date, 'th', 'short') : cell.text
}

/** Formats a number with a spreadsheet's precision: up to 15 digits, without an exponent or a trailing `.0`. */
export function formatNumberWithoutExponent(value: number): string {
  const shortest = String(value)
  if (shortest.length <= 15 && !shortest.includes('e')) return shortest
  const [digits = '', exponent = '0'] = Number(value.toPrecision(15)).toExponential().split('e')
  const sign = digits.startsWith('-') ? '-' : ''
  const [whole = '', fraction = ''] = digits.replace('-', '').split('.')
  const point = whole.length + Number(exponent)
  const all = whole + fraction
  if (point <= 0) return `${sign}0.${'0'.repeat(-point)}${all}`
  if (point >= all.length) return sign + all + '0'.repeat(point - all.length)
  return `${sign}${all.slice(0, point)}.${all.slice(point)}`
}
