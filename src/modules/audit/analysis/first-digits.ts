// Compares the first digits of amounts with Benford's law.
import type {Hit, Part} from './analysis.ts'
import {type Book, countWhere, type LedgerTest, partsOf, transactions} from './book.ts'

/** With fewer amounts, chance alone makes a book look wrong. */
const fewestForDigits = 1000

/** The share of amounts that begin with a digit, by the law. */
export const expectedShare = (digit: number): number => Math.log10(1 + 1 / digit)

/** The share of each digit from 1 to 9. */
export function sharesOf(parts: readonly Part[]): number[] {
  const all = parts.reduce((sum, {count}) => sum + count, 0)
  return parts.map(({count}) => count / (all || 1))
}

/** The customary bounds of the mean absolute deviation. */
const verdictOf = (deviation: number) =>
  deviation <= 0.006 ? 'close' : deviation <= 0.012 ? 'acceptable' : deviation <= 0.015 ? 'marginal' : 'none'

function firstDigit(amount: number): number {
  let digit = amount
  while (digit >= 10) digit = Math.floor(digit / 10)
  return digit
}

/** More than chance explains (three standard errors) and than matters in a large book (one point in a hundred). */
function isTooOften(share: number, digit: number, rows: number): boolean {
  const expected = expectedShare(digit)
  return share - expected > Math.max(0.01, 3 * Math.sqrt((expected * (1 - expected)) / rows))
}

export const firstDigits: LedgerTest = {
  kinds: transactions,
  reads: ['amount'],
  defaults: () => ({least: 10_00}),
  skips(book, {least}) {
    const isTooFew = countWhere(book, (line) => book.amount[line]! >= least) < fewestForDigits
    return [
      {reason: 'belowLeast', applies: (line) => book.amount[line]! < least},
      {reason: 'tooFew', applies: () => isTooFew},
    ]
  },
  find(book, {least}) {
    const digitOf = (line: number) => (book.amount[line]! >= least ? firstDigit(book.amount[line]!) : 0)
    const parts = partsOf(book, 9, (line) => digitOf(line) - 1)
    const rows = parts.reduce((sum, {count}) => sum + count, 0)
    if (rows < fewestForDigits)
      return {hits: [], parts, said: [{key: 'analysis.remark.tooFew', values: {rows, fewest: fewestForDigits}}]}
    const shares = sharesOf(parts)
    const deviation = shares.reduce((sum, share, place) => sum + Math.abs(share - expectedShare(place + 1)), 0) / 9
    const often = shares.flatMap((share, place) => (isTooOften(share, place + 1, rows) ? place + 1 : []))
    const hitOf = (digit: number): Hit => ({
      lines: linesWhere(book, parts[digit - 1]?.count ?? 0, (line) => digitOf(line) === digit),
      note: {digit, expected: Math.round(rows * expectedShare(digit))},
    })
    const values = {rows, deviation: deviation.toFixed(4), verdict: verdictOf(deviation)}
    return {hits: often.values().map(hitOf), parts, said: [{key: 'analysis.remark.deviation', values}]}
  },
}

function linesWhere(book: Book, count: number, is: (line: number) => boolean): Int32Array {
  const lines = new Int32Array(count)
  for (let line = 1, size = 0; line <= book.count; line++) if (is(line)) lines[size++] = line
  return lines
}
