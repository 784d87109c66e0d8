// A ledger held in memory as numeric column arrays (a 'book'), which needs only a few bytes per row.

import type {Message} from '#lib'
import {releaseBuffer} from '#lib'
import {benchmarkPriceFields, type LedgerField, type LedgerKind} from '../ledger/ledger.ts'
import type {AnalysisParameters, LedgerHit, LedgerTestOutput, RowSkipReason} from './analysis.ts'
import {createLineSorter, type LedgerLineSorter, type NumericColumnValues} from './sorter.ts'

/**
 * The columns that only contract ledgers have. `project` and `subject` are keys that are equal for the same project or
 * subject; a row without a project is its own project. `method` and `status` use the codes in the ledger's
 * `procurement.ts`.
 */
export const procurementColumns = ['project', 'subject', 'method', 'status', ...benchmarkPriceFields] as const

/**
 * The names of the numeric columns into which a ledger is encoded for testing.
 * - `day`, `dueOn` and `since` (the start date for ageing) are dates as day numbers.
 * - `party`, `number`, `reference` and `series` are codes; equivalent texts get the same code.
 * - `serial` is the sequential part of the document number.
 * - `side` is 1 if the account should have a debit balance, and -1 for a credit balance.
 * - `difference` is the part of the closing balance that the opening balance, debit and credit do not explain.
 * - `net` is debit minus credit.
 * - `empty` and `unread` are 1 if the row has an empty or unparsable cell.
 * - `office` numbers the buying offices from 0; rows without an office share one number.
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
export type NumericLedgerColumn = (typeof columns)[number]

/** A ledger as numeric arrays indexed by line number. Columns that were not requested are empty. */
export type NumericLedger = Record<NumericLedgerColumn, NumericColumnValues> & {count: number; sorted: LedgerLineSorter}

export type LedgerKindAndFields = {kind: LedgerKind; fields: readonly LedgerField[]}

/**
 * The values from which default test parameters are taken: the office's procurement limit and holidays, and the
 * ledger's fiscal year and date.
 */
export type LedgerTestDefaults = Pick<AnalysisParameters, 'limit' | 'from' | 'to' | 'asOf' | 'holidays' | 'years'>

export type RowSkipRule = {reason: RowSkipReason; applies(line: number): boolean}

export type LedgerTest = {
  /** The ledger types to which the test applies. */
  kinds: readonly LedgerKind[]
  reads: readonly NumericLedgerColumn[]
  /**
   * Optional ledger columns that make the test more precise if the file has them. They are treated as empty when
   * reproducing a result that an older Mukda release calculated.
   */
  consults?: readonly NumericLedgerColumn[]
  defaults?(usual: LedgerTestDefaults): Partial<AnalysisParameters>
  /**
   * Set if the amounts of the flagged rows should not be totalled. For example, the rows on either side of a gap in
   * document numbers only show where the gap is.
   */
  unsummed?: true
  /**
   * Returns extra conditions for skipping ledger rows. They cover rows that have every required column but that this
   * test still cannot evaluate.
   */
  skips?(book: NumericLedger, terms: AnalysisParameters): RowSkipRule[]
  find(book: NumericLedger, terms: AnalysisParameters): Promise<LedgerTestOutput> | LedgerTestOutput
}

export const purchaseLedgerKinds = ['payments', 'contracts', 'vouchers'] as const
export const transactionLedgerKinds = [...purchaseLedgerKinds, 'fuel', 'advances'] as const

/**
 * Returns the field that tests and samples use as a row's amount. Vouchers use the debit only, so that money on both
 * sides is counted once.
 */
export const getLedgerAmountField = ({kind, fields}: LedgerKindAndFields): 'amount' | 'debit' =>
  kind === 'vouchers' && fields.includes('debit') ? 'debit' : 'amount'

export const ageingStartField = ({kind, fields}: LedgerKindAndFields): 'day' | 'dueOn' =>
  kind === 'advances' && !fields.includes('dueOn') ? 'day' : 'dueOn'

/**
 * Lists the imported ledger fields from which an analysis column is calculated. For example, `net` comes from `debit`
 * and `credit`.
 */
export function listColumnSourceFields(column: NumericLedgerColumn, shape: LedgerKindAndFields): LedgerField[] {
  if (column === 'amount') return [getLedgerAmountField(shape)]
  if (column === 'since') return [ageingStartField(shape)]
  if (column === 'series' || column === 'serial') return ['number']
  if (column === 'subject') return ['description']
  if (column === 'project') return ['reference']
  if (column === 'side') return ['account']
  if (column === 'difference') return ['opening', 'debit', 'credit', 'amount']
  if (column === 'net') return ['debit', 'credit']
  return column === 'empty' || column === 'unread' ? [] : [column]
}

/**
 * The columns stored as 64-bit floats. 32-bit floats hold integers exactly only up to 16 million, which is too little
 * for money and serial numbers.
 */
const float64Columns: readonly NumericLedgerColumn[] = [
  'amount',
  'serial',
  'difference',
  'net',
  'project',
  'subject',
  ...benchmarkPriceFields,
]

export function allocateNumericLedger(count: number, reads: readonly NumericLedgerColumn[]): NumericLedger {
  // Allocate one buffer with room for all columns, even unused ones. Memory that is never written costs nothing, and a
  // buffer this large is returned to the operating system when it is freed.
  const columnBytes = (count + 1) * Float64Array.BYTES_PER_ELEMENT
  const block = new ArrayBuffer(columns.length * columnBytes)
  function made(column: NumericLedgerColumn): NumericColumnValues {
    const place = [block, columns.indexOf(column) * columnBytes, reads.includes(column) ? count + 1 : 0] as const
    return (float64Columns.includes(column) ? new Float64Array(...place) : new Float32Array(...place)).fill(Number.NaN)
  }
  const numbers = Object.fromEntries(columns.map((column) => [column, made(column)])) as Record<
    NumericLedgerColumn,
    NumericColumnValues
  >
  return {...numbers, count, sorted: createLineSorter(count)}
}

/** Frees a numeric ledger's memory immediately, so that it is not still allocated when the next ledger is loaded. */
export function releaseNumericLedger(book: NumericLedger): void {
  releaseBuffer(new Uint8Array(book.amount.buffer))
}

/** A row's amount without its sign; 0 if it has none. */
export const absoluteRowAmount = ({amount}: NumericLedger, line: number): number => Math.abs(amount[line]!) || 0

/**
 * Groups consecutive entries of `lines` (sorted ledger row numbers). A new group starts wherever `together` returns
 * false for two neighbours. Only groups with at least `minLength` rows are yielded.
 */
export function* groupAdjacentLines(
  lines: Int32Array,
  together: (before: number, line: number) => boolean,
  minLength = 2,
) {
  for (let start = 0, end = 1; end <= lines.length; end++) {
    if (end < lines.length && together(lines[end - 1]!, lines[end]!)) continue
    if (end - start >= minLength) yield lines.subarray(start, end)
    start = end
  }
}

/**
 * Groups consecutive ledger rows for which `together` is true. Rows of different offices are never grouped, because
 * each office is a separate buyer. `lines` must already be sorted by office.
 */
export const groupAdjacentLinesByBuyer = (
  {office}: NumericLedger,
  lines: Int32Array,
  together: (before: number, line: number) => boolean,
  minLength = 2,
) => groupAdjacentLines(lines, (a, b) => office[a] === office[b] && together(a, b), minLength)

/** Builds a ledger test's output in which each group of row numbers is one flagged item. */
export const flagRowGroups = (found: IteratorObject<Int32Array>): LedgerTestOutput => ({
  hits: found.map((lines) => ({lines})),
})

/** Returns whether the rows have at least two different values in a column, ignoring missing values. */
export function haveDifferentValues(lines: Int32Array, key: NumericColumnValues): boolean {
  const first = key[lines.find((line) => !Number.isNaN(key[line])) ?? 0]!
  return lines.some((line) => Math.abs(key[line]! - first) > 0)
}

/** Returns whether all rows have the same value in a column, with none missing. */
export const haveSameValue = (lines: Int32Array, key: NumericColumnValues): boolean =>
  lines.every((line) => key[line]! - key[lines[0]!]! === 0)

/** Returns whether any two of the rows have the same value. Missing values (NaN) never match. */
export const haveDuplicateValue = (lines: Int32Array, of: (line: number) => number): boolean =>
  lines.length === 2
    ? of(lines[0]!) - of(lines[1]!) === 0
    : new Float64Array(lines)
        .map(of)
        .sort()
        .some((value, at, all) => value === all[at + 1])

/** Yields one hit for each row that satisfies the predicate. */
export function* flagRowsWhere(
  {count}: NumericLedger,
  is: (line: number) => boolean,
  noteOf?: (line: number) => NonNullable<LedgerHit['note']>,
): Generator<LedgerHit> {
  for (let line = 1; line <= count; line++)
    if (is(line)) yield noteOf ? {lines: [line], note: noteOf(line)} : {lines: [line]}
}

export function countLedgerRowsWhere({count}: NumericLedger, is: (line: number) => boolean): number {
  let found = 0
  for (let line = 1; line <= count; line++) if (is(line)) found += 1
  return found
}

/**
 * Returns a function that tells whether a ledger row has a rare value in the `key` column. A value is rare if fewer
 * than `minLength` rows have it, among the rows that `counted` accepts. The values must be small integers.
 */
export function createRareKeyPredicate(
  book: NumericLedger,
  key: NumericColumnValues,
  minLength: number,
  counted: (line: number) => boolean = () => true,
) {
  const counts = new Int32Array(book.count + 1)
  for (let line = 1; line <= book.count; line++) if (key[line]! >= 0 && counted(line)) counts[key[line]!]! += 1
  return (line: number): boolean => counts[key[line]!]! < minLength
}

/** Builds a result's remark about rows that the test could not evaluate, or no remark if `rows` is 0. */
export const buildSkippedRowsRemark = (name: string, rows: number): Message[] =>
  rows > 0 ? [{key: `analysis.remark.${name}`, values: {rows}}] : []

/**
 * Counts and sums the rows in each of `count` categories. `partOf` returns a row's category index, or -1 to exclude the
 * row.
 */
export function buildLedgerBreakdown(book: NumericLedger, count: number, partOf: (line: number) => number) {
  const parts = Array.from({length: count}, () => ({count: 0, amount: 0}))
  for (let line = 1; line <= book.count; line++) {
    const part = parts[partOf(line)]
    if (!part) continue
    part.count += 1
    part.amount += absoluteRowAmount(book, line)
  }
  return parts
}
