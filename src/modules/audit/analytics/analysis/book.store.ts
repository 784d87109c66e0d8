// Loads a ledger into numeric column arrays, in one batched pass that keeps no row objects.
import {type Reader, rawQuery, yieldToEventLoop} from '#core'
import {toEpochDayNumber} from '#thai'
import {benchmarkPriceFields, parseLedgerFields} from '../ledger/ledger.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {getNormalBalanceSide} from './balances.ts'
import {
  ageingStartField,
  allocateNumericLedger,
  getLedgerAmountField,
  groupAdjacentLines,
  type LedgerKindAndFields,
  type NumericLedger,
  type NumericLedgerColumn,
  procurementColumns,
} from './book.ts'
import {createProcurementEncoders, splitNumberSeriesByOffice} from './book-buyers.ts'
import {listExpectedLedgerFields} from './cells.ts'
import {createDocumentNumberParser, hashNumberTokens, tokeniseDocumentNumber} from './document-number.ts'

const rowBatchSize = 2000

export const getLedgerKindAndFields = (ledger: Pick<LedgerTable, 'kind' | 'fields'>): LedgerKindAndFields => ({
  kind: ledger.kind,
  fields: parseLedgerFields(ledger),
})

const net = 'coalesce(debit, 0) - coalesce(credit, 0)'
const isRead = (field: string) => `coalesce(unread, '') not like '%"${field}":%'`
const isEmpty = (field: string) => `(${field} is null and ${isRead(field)})`

/** Returns the SQL select expression for each column. */
const selections = (shape: LedgerKindAndFields): Record<NumericLedgerColumn, string> => ({
  amount: `${getLedgerAmountField(shape)} as amount`,
  day: 'day',
  dueOn: 'due_on as dueOn',
  since: `${ageingStartField(shape) === 'day' ? 'day' : 'due_on'} as since`,
  party: 'party_no as party',
  number: 'number',
  reference: 'reference',
  series: 'number',
  serial: 'number',
  side: 'account, description',
  difference: `case when unread is null then coalesce(amount, 0) - coalesce(opening, 0) - (${net}) end as difference`,
  net: `case when ${['debit', 'credit'].map(isRead).join(' and ')} then ${net} end as net`,
  empty: `case when ${[...listExpectedLedgerFields(shape).map(isEmpty), '1 = 0'].join(' or ')} then 1 end as \`empty\``,
  unread: 'case when unread is not null then 1 end as unread',
  office: 'office',
  project: 'place, reference as project',
  subject: 'description',
  method: 'method',
  status: 'status',
  // A price of zero means that no price was set.
  budget: 'case when budget > 0 then budget end as budget',
  referencePrice: 'case when reference_price > 0 then reference_price end as referencePrice',
  projectPrice: 'project_price as projectPrice',
})

const hasColumn = ({kind, fields}: LedgerKindAndFields, column: NumericLedgerColumn): boolean =>
  column === 'office'
    ? fields.includes(column)
    : kind === 'contracts' || !procurementColumns.some((it) => it === column)

type Row = Record<NumericLedgerColumn | 'account' | 'description' | 'place', string | number | null>

/**
 * Loads the requested columns of a ledger as numeric arrays. `onProgress` receives the fraction read so far, and may
 * throw to cancel.
 */
export async function loadNumericLedger(
  db: Reader,
  ledger: LedgerTable,
  wanted: readonly NumericLedgerColumn[],
  onProgress: (share: number) => void = () => {},
  knowsLines = true,
): Promise<NumericLedger> {
  const reads = wanted.filter((column) => hasColumn(getLedgerKindAndFields(ledger), column))
  const book = allocateNumericLedger(ledger.rowCount ?? 0, reads)
  if (reads.length === 0) return book
  const all = selections(getLedgerKindAndFields(ledger))
  const selected = [...new Set(reads.map((column) => all[column]))].sort().join(', ')
  const text = `select ${selected} from ledger_row where ledger_id = ? and line >= ? and line < ? order by line`
  const addRows = createRowEncoder(book, reads, knowsLines)
  for (let first = 1; first <= book.count; first += rowBatchSize) {
    addRows(await rawQuery<Row>(db, text, [ledger.id, first, first + rowBatchSize]), first)
    onProgress(first / book.count)
    await yieldToEventLoop()
  }
  for (const column of ['number', 'reference'] as const)
    if (reads.includes(column)) await resolveHashCollisions(db, ledger.id, book, column)
  await splitNumberSeriesByOffice(book)
  return book
}

/** Creates a function that encodes a batch of rows into the column arrays, starting at line `first`. */
function createRowEncoder(book: NumericLedger, reads: readonly NumericLedgerColumn[], knowsLines: boolean) {
  const readSeries = createDocumentNumberParser(knowsLines)
  const readers = createProcurementEncoders()
  return (rows: readonly Row[], first: number): void => {
    const fill = (column: NumericLedgerColumn, read: (row: Row, index: number) => number) => {
      const numbers = book[column]
      if (reads.includes(column)) numbers.set(rows.map(read), first)
    }
    const hashed = (words: readonly string[] = []) => (words.length > 0 ? hashNumberTokens(words) : Number.NaN)
    for (const column of ['amount', 'party', 'difference', 'net', 'empty', 'unread', ...benchmarkPriceFields] as const)
      fill(column, (row) => Number(row[column] ?? Number.NaN))
    for (const column of ['day', 'dueOn', 'since'] as const)
      fill(column, (row) => (row[column] === null ? Number.NaN : toEpochDayNumber(String(row[column]))))
    for (const column of ['office', 'project', 'subject', 'method', 'status'] as const) fill(column, readers[column])
    fill('side', ({account, description}) => getNormalBalanceSide(String(account ?? ''), String(description ?? '')))
    fill('reference', ({reference}) => hashed(tokeniseDocumentNumber(String(reference ?? ''))))
    if (!reads.includes('number') && !reads.includes('series')) return
    const numbers = rows.map(({number}) => tokeniseDocumentNumber(String(number ?? '')))
    fill('number', (_, index) => hashed(numbers[index]))
    if (reads.includes('series'))
      readSeries(numbers, (index, series, serial) => {
        book.series[first + index] = series
        book.serial[first + index] = serial
      })
  }
}

const textBatchSize = 500

/**
 * Document numbers and references are first loaded as hashes, and different texts can share a hash. Replaces each hash
 * with an exact key: the number of the first ledger line with equivalent text. Only rows that share a hash are read
 * from the database again.
 */
async function resolveHashCollisions(
  db: Reader,
  ledgerId: string,
  book: NumericLedger,
  column: 'number' | 'reference',
): Promise<void> {
  const hashes = book[column]
  const firsts = new Map<string, number>()
  let waiting: number[] = []
  let hash = Number.NaN
  const settle = async () => {
    const texts = await loadCellTexts(db, ledgerId, column, waiting)
    for (const line of waiting) {
      if (hashes[line]! !== hash) firsts.clear()
      hash = hashes[line]!
      const text = tokeniseDocumentNumber(texts.get(line) ?? '').join(' ')
      if (!firsts.has(text)) firsts.set(text, line)
      hashes[line] = firsts.get(text) ?? line
    }
    waiting = []
    await yieldToEventLoop()
  }
  const lines = await book.sorted([hashes])
  const shared = new Uint8Array(book.count + 1)
  for (const run of groupAdjacentLines(lines, (a, b) => hashes[a] === hashes[b]))
    for (const line of run) shared[line] = 1
  for (const line of lines) {
    if (!shared[line]) hashes[line] = line
    else if (waiting.push(line) === textBatchSize) await settle()
  }
  if (waiting.length > 0) await settle()
}

/**
 * Loads one column's text for the given lines. The list of lines is padded to a fixed length, so that the SQL statement
 * is always the same.
 */
async function loadCellTexts(db: Reader, ledgerId: string, column: 'number' | 'reference', lines: readonly number[]) {
  const text = `select line, ${column} as cell from ledger_row where ledger_id = ? and line in (?${', ?'.repeat(textBatchSize - 1)})`
  const filled = Array.from({length: textBatchSize}, (_, place) => lines[place] ?? 0)
  const rows = await rawQuery<{line: number; cell: string}>(db, text, [ledgerId, ...filled])
  return new Map(rows.map(({line, cell}) => [line, cell]))
}
