// A ledger as numbers: a few bytes for each row, instead of the rows.

import type {Message} from '#lib'
import {release} from '#lib'
import {type LedgerField, type LedgerKind, priceFields} from '../ledger/ledger.ts'
import type {Found, Hit, Reason, Terms} from './analysis.ts'
import {type Numbers, type Sorted, sorter} from './sorter.ts'

/**
 * Only contracts have these. `project` and `subject` are equal for the same; a row that names no project is its own.
 * `method` and `status` are as in `procurement.ts` of ledgers.
 */
export const procurementColumns = ['project', 'subject', 'method', 'status', ...priceFields] as const

/**
 * `day`, `dueOn` and `since` (from when an item ages) are day numbers. `party`, `number`, `reference` and `series` are
 * equal where the texts mean the same, and `serial` is the running part of the number. `side` is 1 for an account
 * that should have a debit balance and -1 for a credit; `difference` is what opening, debit and credit leave
 * unexplained of the closing balance; `net` is debit less credit. `empty` and `unread` are 1 for rows with such a cell.
 * `office` counts the buyers from 0; rows that name none are one buyer.
 */
const columns = [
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
  'office',
  ...procurementColumns,
] as const
export type Column = (typeof columns)[number]

/** Columns that were not asked for are empty. */
export type Book = Record<Column, Numbers> & {count: number; sorted: Sorted}

export type Shape = {kind: LedgerKind; fields: readonly LedgerField[]}

/** What parameters begin with: the office's limit, the ledger's fiscal year and day, the office's holidays. */
export type Usual = Pick<Terms, 'limit' | 'from' | 'to' | 'asOf' | 'holidays' | 'years'>

export type Skip = {reason: Reason; applies(line: number): boolean}

export type LedgerTest = {
  /** The kinds of ledger in which it makes sense. */
  kinds: readonly LedgerKind[]
  reads: readonly Column[]
  /** Columns that sharpen it where the file has them. They are empty when an earlier version's hits are found again. */
  consults?: readonly Column[]
  defaults?(usual: Usual): Partial<Terms>
  /** Its rows only show where something is wrong, so their sum would mean nothing. */
  unsummed?: true
  /** The rows that it cannot judge although they have all that it reads. */
  skips?(book: Book, terms: Terms): Skip[]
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
  if (column === 'subject') return ['description']
  if (column === 'project') return ['reference']
  if (column === 'side') return ['account']
  if (column === 'difference') return ['opening', 'debit', 'credit', 'amount']
  if (column === 'net') return ['debit', 'credit']
  return column === 'empty' || column === 'unread' ? [] : [column]
}

/** Four bytes hold whole numbers up to 16 million exactly; money and running numbers need eight. */
const wide: readonly Column[] = ['amount', 'serial', 'difference', 'net', 'project', 'subject', ...priceFields]

export function emptyBook(count: number, reads: readonly Column[]): Book {
  // One block with room for every column: what is never written takes no memory, and so large a block goes back to the
  // system when it is released.
  const columnBytes = (count + 1) * Float64Array.BYTES_PER_ELEMENT
  const block = new ArrayBuffer(columns.length * columnBytes)
  function made(column: Column): Numbers {
    const place = [block, columns.indexOf(column) * columnBytes, reads.includes(column) ? count + 1 : 0] as const
    return (wide.includes(column) ? new Float64Array(...place) : new Float32Array(...place)).fill(Number.NaN)
  }
  const numbers = Object.fromEntries(columns.map((column) => [column, made(column)])) as Record<Column, Numbers>
  return {...numbers, count, sorted: sorter(count)}
}

/** Frees its columns at once, so that the next book does not stand beside them. */
export function releaseBook(book: Book): void {
  release(new Uint8Array(book.amount.buffer))
}

/** A row's amount without its sign; 0 if it has none. */
export const sizeOf = ({amount}: Book, line: number): number => Math.abs(amount[line]!) || 0

/** Stretches of at least `fewest` lines, each of which belongs `together` with the one before it. */
export function* runs(lines: Int32Array, together: (before: number, line: number) => boolean, fewest = 2) {
  for (let start = 0, end = 1; end <= lines.length; end++) {
    if (end < lines.length && together(lines[end - 1]!, lines[end]!)) continue
    if (end - start >= fewest) yield lines.subarray(start, end)
    start = end
  }
}

/** As `runs`, for lines that were sorted by office first: two agencies are not one buyer. */
export const runsOfBuyer = (
  {office}: Book,
  lines: Int32Array,
  together: (before: number, line: number) => boolean,
  fewest = 2,
) => runs(lines, (a, b) => office[a] === office[b] && together(a, b), fewest)

/** Each of these stretches as a hit. */
export const groups = (found: IteratorObject<Int32Array>): Found => ({hits: found.map((lines) => ({lines}))})

/** Whether the rows have more than one value, where they have any. */
export function differ(lines: Int32Array, key: Numbers): boolean {
  const first = key[lines.find((line) => !Number.isNaN(key[line])) ?? 0]!
  return lines.some((line) => Math.abs(key[line]! - first) > 0)
}

/** Whether all the rows have a value, and the same. */
export const agree = (lines: Int32Array, key: Numbers): boolean =>
  lines.every((line) => key[line]! - key[lines[0]!]! === 0)

/** Whether two of the rows have the same value. NaN is no value. */
export const repeats = (lines: Int32Array, of: (line: number) => number): boolean =>
  lines.length === 2
    ? of(lines[0]!) - of(lines[1]!) === 0
    : new Float64Array(lines)
        .map(of)
        .sort()
        .some((value, at, all) => value === all[at + 1])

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

/** Whether fewer than `fewest` of the `counted` rows share a row's key, which is a small whole number. */
export function isRare(book: Book, key: Numbers, fewest: number, counted: (line: number) => boolean = () => true) {
  const counts = new Int32Array(book.count + 1)
  for (let line = 1; line <= book.count; line++) if (key[line]! >= 0 && counted(line)) counts[key[line]!]! += 1
  return (line: number): boolean => counts[key[line]!]! < fewest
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
