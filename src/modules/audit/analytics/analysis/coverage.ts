// Counts the rows that a test examined or a sample could draw from, and why the other rows were skipped.
import {
  type AnalysisCoverage,
  type AnalysisParameters,
  type AnalysisQuery,
  isSampleKind,
  type RowSkipReason,
} from './analysis.ts'
import {
  type LedgerKindAndFields,
  listColumnSourceFields,
  type NumericLedger,
  type NumericLedgerColumn,
  type RowSkipRule,
} from './book.ts'
import {ledgerTests} from './ledger-tests.ts'
import {isRowExcludedBySign} from './samples.ts'

/** Counts the tested and skipped rows. A skipped row is counted under the first reason that applies. */
export function calculateAnalysisCoverage(
  book: NumericLedger,
  shape: LedgerKindAndFields,
  params: AnalysisQuery,
): AnalysisCoverage {
  const skips = listSkipRules(book, shape, params)
  const counts = new Map(skips.map(({reason}) => [reason, 0]))
  let tested = 0
  for (let line = 1; line <= book.count; line++) {
    const reason = skips.find(({applies}) => applies(line))?.reason
    if (reason) counts.set(reason, counts.get(reason)! + 1)
    else tested += 1
  }
  return {tested, untested: [...counts].flatMap(([reason, rows]) => (rows > 0 ? {reason, rows} : []))}
}

function listSkipRules(
  book: NumericLedger,
  shape: LedgerKindAndFields,
  {kind, parameters}: AnalysisQuery,
): RowSkipRule[] {
  const lacking = (column: NumericLedgerColumn): RowSkipRule => ({
    reason: getMissingValueReason(column, shape),
    applies: (line) => Number.isNaN(book[column][line]),
  })
  const {side} = parameters
  const apart: RowSkipRule = {
    reason: side === 'negative' ? 'notNegative' : 'negative',
    applies: (line) => isRowExcludedBySign(book, side, line),
  }
  if (kind === 'monetary')
    return [lacking('amount'), {reason: 'zero', applies: (line) => book.amount[line] === 0}, apart]
  if (isSampleKind(kind)) return [apart]
  const {reads, skips} = ledgerTests[kind]
  // A ledger test skips rows that lack a value in a column that it reads. `empty` and `unread` are exceptions, because
  // they only flag problem cells. A row without these flags still counts as tested.
  const needed = reads.filter((column) => column !== 'empty' && column !== 'unread')
  return [...needed.map(lacking), ...(skips?.(book, parameters as AnalysisParameters) ?? [])]
}

function getMissingValueReason(column: NumericLedgerColumn, shape: LedgerKindAndFields): RowSkipReason {
  if (column === 'side') return 'noClass'
  return column === 'difference' || column === 'net' ? 'unread' : listColumnSourceFields(column, shape)[0]!
}
