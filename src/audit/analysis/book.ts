// A ledger as numbers: a few bytes for each row, instead of the rows.
import {letOthersIn} from '../../platform/db/batches.ts'
import type {Message} from '../../platform/refusal.ts'
import type {LedgerField, LedgerKind} from '../ledger/ledger.ts'
import type {Found, Hit, Terms} from './analysis.ts'

/**
 * `day`, `dueOn` and `since` (from when an item ages) are day numbers. `party`, `number`, `reference` and `series` are
 * equal where the texts mean the same, and `serial` is the running part of the number. `side` is 1 for an account
 * that should have a debit balance and -1 for a credit; `difference` is what opening, debit and credit leave
 * unexplained of the closing balance; `net` is debit less credit. `empty` and `unread` are 1 for rows with such a cell.
 */
export const columns = [
  'amount',
  'day',
  'dueOn',
  'since',
  'party',
  'number',
  'reference',
  'series',
  'serial',
  'side',
  'difference',
  'net',
  'empty',
  'unread',
] as const
export type Column = (typeof columns)[number]

/** A whole number for each line, or NaN where the row has none. Lines count from 1. */
export type Numbers = Float32Array | Float64Array

/** Columns that were not asked for are empty. */
export type Book = Record<Column, Numbers> & {
  count: number
  /**
   * The lines that have all these keys and are `wanted`, ordered by them and then by line. The list is valid until the
   * next one is asked for.
   */
  sorted(keys: readonly Numbers[], wanted?: (line: number) => boolean): Promise<Int32Array>
}

export type Shape = {kind: LedgerKind; fields: readonly LedgerField[]}

/** What parameters begin with: the office's limit, the ledger's fiscal year and day, the office's holidays. */
export type Usual = Pick<Terms, 'limit' | 'from' | 'to' | 'asOf' | 'holidays' | 'years'>

export type LedgerTest = {
  /** The kinds of ledger in which it makes sense. */
  kinds: readonly LedgerKind[]
  reads: readonly Column[]
  defaults?(usual: Usual): Partial<Terms>
  /** Its rows only show where something is wrong, so their sum would mean nothing. */
  unsummed?: true
  find(book: Book, terms: Terms): Promise<Found> | Found
}

export const purchases = ['payments', 'contracts', 'vouchers'] as const
export const transactions = [...purchases, 'fuel', 'advances'] as const

/** The field that tests and samples take for a row's amount. A voucher has its money on both sides, and counts once. */
export const amountField = ({kind, fields}: Shape): 'amount' | 'debit' =>
  kind === 'vouchers' && fields.includes('debit') ? 'debit' : 'amount'

export const sinceField = ({kind, fields}: Shape): 'day' | 'dueOn' =>
  kind === 'advances' && !fields.includes('dueOn') ? 'day' : 'dueOn'

/** The fields from which a column is made. */
export function fieldsFor(column: Column, shape: Shape): LedgerField[] {
  if (column === 'amount') return [amountField(shape)]
  if (column === 'since') return [sinceField(shape)]
  if (column === 'series' || column === 'serial') return ['number']
  if (column === 'side') return ['account']
  if (column === 'difference') return ['opening', 'debit', 'credit', 'amount']
  if (column === 'net') return ['debit', 'credit']
  return column === 'empty' || column === 'unread' ? [] : [column]
}

/** Four bytes hold whole numbers up to 16 million exactly; money and running numbers need eight. */
const wide: readonly Column[] = ['amount', 'serial', 'difference', 'net']

export function emptyBook(count: number, reads: readonly Column[]): Book {
  const made = (column: Column) =>
    new (wide.includes(column) ? Float64Array : Float32Array)(reads.includes(column) ? count + 1 : 0).fill(Number.NaN)
  const numbers = Object.fromEntries(columns.map((column) => [column, made(column)])) as Record<Column, Numbers>
  return {...numbers, count, sorted: sorter(count)}
}

export const at = (numbers: Numbers | Int32Array, place: number): number => numbers[place] ?? Number.NaN

/** A row's amount without its sign; 0 if it has none. */
export const sizeOf = ({amount}: Book, line: number): number => Math.abs(at(amount, line)) || 0

const radix = 2 ** 16

/** A radix sort, which needs no memory beyond two lists of lines and lets pages be answered between its passes. */
function sorter(count: number): Book['sorted'] {
  const lists = [new Int32Array(count), new Int32Array(count)] as const
  const starts = new Int32Array(radix + 1)
  return async (keys, wanted) => {
    let size = 0
    for (let line = 1; line <= count; line++)
      if (hasAll(keys, line) && (wanted?.(line) ?? true)) lists[0][size++] = line
    let [from, to] = [lists[0].subarray(0, size), lists[1].subarray(0, size)]
    for (const key of keys.toReversed()) {
      const [least, most] = spanOf(key, from)
      for (let unit = 1; unit <= most - least; unit *= radix) {
        await letOthersIn()
        spread(from, to, starts, (line) => ((at(key, line) - least) / unit) & (radix - 1))
        ;[from, to] = [to, from]
      }
    }
    await letOthersIn()
    return from
  }
}

function hasAll(keys: readonly Numbers[], line: number): boolean {
  for (const key of keys) if (Number.isNaN(at(key, line))) return false
  return true
}

function spanOf(key: Numbers, lines: Int32Array): [least: number, most: number] {
  let [least, most] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]
  for (let place = 0; place < lines.length; place++) {
    const value = at(key, at(lines, place))
    if (value < least) least = value
    if (value > most) most = value
  }
  return [least, most]
}

function spread(from: Int32Array, to: Int32Array, starts: Int32Array, digitOf: (line: number) => number): void {
  starts.fill(0)
  for (let place = 0; place < from.length; place++) starts[digitOf(at(from, place)) + 1]!++
  for (let digit = 1; digit < radix; digit++) starts[digit]! += at(starts, digit - 1)
  for (let place = 0; place < from.length; place++) to[starts[digitOf(at(from, place))]!++] = at(from, place)
}

/** Stretches of at least `fewest` lines, each of which belongs `together` with the one before it. */
export function* runs(lines: Int32Array, together: (before: number, line: number) => boolean, fewest = 2) {
  for (let start = 0, end = 1; end <= lines.length; end++) {
    if (end < lines.length && together(at(lines, end - 1), at(lines, end))) continue
    if (end - start >= fewest) yield lines.subarray(start, end)
    start = end
  }
}

/** Each of these stretches as a hit. */
export const groups = (found: IteratorObject<Int32Array>): Found => ({hits: found.map((lines) => ({lines}))})

/** Whether the rows have more than one value, where they have any. */
export function differ(lines: Int32Array, key: Numbers): boolean {
  const [least, most] = spanOf(key, lines)
  return least < most
}

/** Each row for which `is` holds, as a hit of its own. */
export function* rowsWhere(
  {count}: Book,
  is: (line: number) => boolean,
  noteOf?: (line: number) => NonNullable<Hit['note']>,
): Generator<Hit> {
  for (let line = 1; line <= count; line++)
    if (is(line)) yield noteOf ? {lines: [line], note: noteOf(line)} : {lines: [line]}
}

export function countWhere({count}: Book, is: (line: number) => boolean): number {
  let found = 0
  for (let line = 1; line <= count; line++) if (is(line)) found += 1
  return found
}

/** What a result says about rows that a test could not judge; nothing if there are none. */
export const remarkOn = (name: string, rows: number): Message[] =>
  rows > 0 ? [{key: `analysis.remark.${name}`, values: {rows}}] : []

/** The count and the sum of the rows in each of `count` parts. A row whose part is -1 is in none. */
export function partsOf(book: Book, count: number, partOf: (line: number) => number) {
  const parts = Array.from({length: count}, () => ({count: 0, amount: 0}))
  for (let line = 1; line <= book.count; line++) {
    const part = parts[partOf(line)]
    if (!part) continue
    part.count += 1
    part.amount += sizeOf(book, line)
  }
  return parts
}
