// The values of cells, distinguished as far as exact reading requires.
import {type Day, formatDay} from '#thai'

/** A cell that is shown as a date. */
export type DateCell = {date: Day}

/**
 * A cell without a readable value: an error, a formula that was never calculated, a date that does not exist, or bytes
 * that are no text.
 */
export type BadCell = {bad: 'error' | 'formula' | 'date' | 'bytes'; text: string}

/** Null is an empty cell. Text is as in the file, not cleaned. A number is one that is not shown as a date. */
export type Cell = null | string | number | DateCell | BadCell

/**
 * `row` is the number that a spreadsheet shows. Rows without any value are left out. `hidden`: by hand or by a filter.
 * `struck`: one of its values is crossed out.
 */
export type Row = {row: number; cells: readonly Cell[]; hidden?: true; struck?: true}

/** Cells shown as one, whose value stands in the first. Rows as shown (from 1), columns from 0, both ends included. */
export type Merge = {top: number; left: number; bottom: number; right: number}

/** Rows from `first` to `last`, as `pack` makes them. `hasWords`: one of them `isTextRow`. */
export type Packed = {first: number; last: number; hasWords: boolean; bytes: Uint8Array}

export type Sheet = {
  name: string
  rows: readonly Row[]
  /** Its further rows, where there are more than `limits.unpackedRows`. */
  packed?: readonly Packed[]
  /** Days are counted from 1904, in case a number has to be read as one. */
  from1904: boolean
  merges?: readonly Merge[]
  /** From 0. */
  hiddenColumns?: readonly number[]
  /** A hidden sheet is not read, and has no rows. */
  hidden?: true
}

export const isDateCell = (cell: Cell): cell is DateCell => typeof cell === 'object' && cell !== null && 'date' in cell

export const isBadCell = (cell: Cell): cell is BadCell => typeof cell === 'object' && cell !== null && 'bad' in cell

const isValue = (cell: Cell) =>
  typeof cell === 'string' ? /[\d๐-๙]{4}/.test(cell) : isDateCell(cell) || (typeof cell === 'number' && cell > 100)

/** Whether a row has several cells and no day or large number, as headings have. */
export const isTextRow = ({cells}: Row): boolean => cells.length > 1 && !cells.some(isValue)

/** A cell as text: a number in plain digits, a day as `5 มี.ค. 2531`, the original text of what could not be read. */
export function textOf(cell: Cell | undefined): string {
  if (cell === null || cell === undefined) return ''
  if (typeof cell === 'string') return cell
  if (typeof cell === 'number') return plainDigits(cell)
  return 'date' in cell ? formatDay(cell.date, 'th', 'short') : cell.text
}

/** A number as a spreadsheet keeps it: up to 15 digits, without exponent or `.0`. */
export function plainDigits(value: number): string {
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
