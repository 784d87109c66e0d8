// Counts the rows that a test examined or a sample could draw from, and why the other rows were skipped.
import {type AnalysisQuery, type Coverage, isSample, type Reason, type Terms} from './analysis.ts'
import {type Book, type Column, fieldsFor, type Shape, type Skip} from './book.ts'
import {ledgerTests} from './ledger-tests.ts'
import {isApart} from './samples.ts'

/** Counts the tested and skipped rows. A skipped row is counted under the first reason that applies. */
export function coverageIn(book: Book, shape: Shape, params: AnalysisQuery): Coverage {
  const skips = skipsOf(book, shape, params)
  const counts = new Map(skips.map(({reason}) => [reason, 0]))
  let tested = 0
  for (let line = 1; line <= book.count; line++) {
    const reason = skips.find(({applies}) => applies(line))?.reason
    if (reason) counts.set(reason, counts.get(reason)! + 1)
    else tested += 1
  }
  return {tested, untested: [...counts].flatMap(([reason, rows]) => (rows > 0 ? {reason, rows} : []))}
}

function skipsOf(book: Book, shape: Shape, {kind, parameters}: AnalysisQuery): Skip[] {
  const lacking = (column: Column): Skip => ({
    reason: reasonFor(column, shape),
    applies: (line) => Number.isNaN(book[column][line]),
  })
  const {side} = parameters
  const apart: Skip = {
    reason: side === 'negative' ? 'notNegative' : 'negative',
    applies: (line) => isApart(book, side, line),
  }
  if (kind === 'monetary')
    return [lacking('amount'), {reason: 'zero', applies: (line) => book.amount[line] === 0}, apart]
  if (isSample(kind)) return [apart]
  const {reads, skips} = ledgerTests[kind]
  // The `empty` and `unread` columns are flags, so a row without a value in them still counts as tested.
  const needed = reads.filter((column) => column !== 'empty' && column !== 'unread')
  return [...needed.map(lacking), ...(skips?.(book, parameters as Terms) ?? [])]
}

function reasonFor(column: Column, shape: Shape): Reason {
  if (column === 'side') return 'noClass'
  return column === 'difference' || column === 'net' ? 'unread' : fieldsFor(column, shape)[0]!
}
