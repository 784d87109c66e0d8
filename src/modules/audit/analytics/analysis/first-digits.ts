// Compares the first digits of amounts with Benford's law.
import type {Message} from '#lib'
import type {BreakdownRow, LedgerHit} from './analysis.ts'
import {
  buildLedgerBreakdown,
  countLedgerRowsWhere,
  type LedgerTest,
  type NumericLedger,
  transactionLedgerKinds,
} from './book.ts'

/** The minimum number of amounts for the Benford test. With fewer, chance alone makes a ledger look irregular. */
const minRowsForDigits = 1000
/**
 * The minimum number of amounts needed to rate how well the first two digits follow Benford's law. With fewer amounts
 * spread over the 90 digit pairs, chance alone would cost a normal ledger the best rating.
 */
const minRowsForPairVerdict = 5000
const maxPairs = 5
export const lowestDigitPair = 10

/** Returns the proportion of amounts that Benford's law expects to start with these digits. */
export const benfordExpectedShare = (digit: number): number => Math.log10(1 + 1 / digit)

/** The share of each digit from 1 to 9. */
export function calculateFirstDigitProportions(parts: readonly BreakdownRow[]): number[] {
  const all = parts.reduce((sum, {count}) => sum + count, 0)
  return parts.map(({count}) => count / (all || 1))
}

const verdicts = ['close', 'acceptable', 'marginal']

/**
 * Calculates the mean absolute deviation from Benford's law and rates it against the customary `bounds`. `shares[0]` is
 * the proportion for the digits `first`.
 */
function conformity(shares: readonly number[], first: number, bounds: readonly number[]) {
  const deviation =
    shares.reduce((sum, share, at) => sum + Math.abs(share - benfordExpectedShare(first + at)), 0) / shares.length
  return {deviation: deviation.toFixed(4), verdict: verdicts[bounds.findIndex((most) => deviation <= most)] ?? 'none'}
}

function firstTwoDigits(amount: number): number {
  let pair = amount < 10 ? amount * 10 : amount
  while (pair >= 100) pair = Math.floor(pair / 10)
  return pair
}

/**
 * Whether amounts start with `digit` suspiciously often, compared with Benford's law. The excess must be over three
 * standard errors, to rule out chance. It must also be over one percentage point, so that tiny deviations in a large
 * ledger are ignored.
 */
function isTooOften(share: number, digit: number, rows: number): boolean {
  const expected = benfordExpectedShare(digit)
  return share - expected > Math.max(0.01, 3 * Math.sqrt((expected * (1 - expected)) / rows))
}

/**
 * The Benford test flags a pair of leading digits (10 to 99) only if its count is more than this many standard errors
 * too high. Chance alone causes that in about one ledger in a hundred.
 */
const pairErrors = 3.6
const pairExcess = 1.25

/**
 * Lists the leading two-digit pairs of amounts that occur more often than Benford's law predicts, most significant
 * first. Counts are compared by their square roots, which keeps the standard error accurate for rare pairs.
 */
const findExcessPairs = (pairs: readonly number[], rows: number) =>
  pairs
    .map((found, at) => {
      const expected = rows * benfordExpectedShare(lowestDigitPair + at)
      return {pair: lowestDigitPair + at, found, expected, errors: 2 * (Math.sqrt(found) - Math.sqrt(expected))}
    })
    .filter(({found, expected, errors}) => errors > pairErrors && found > expected * pairExcess)
    .sort((a, b) => b.errors - a.errors)

function commonest(values: Float64Array) {
  let best = {value: 0, count: 0}
  let count = 0
  values.toSorted().forEach((value, at, all) => {
    count = value === all[at - 1] ? count + 1 : 1
    if (count >= best.count) best = {value, count}
  })
  return best
}

/**
 * Among the rows whose amounts start with the same two digits, returns the largest group of similar amounts. If at
 * least a quarter of the rows have one exact amount, those rows are returned. Otherwise the rows of the most common
 * order of magnitude are.
 */
function findLargestCluster({amount}: NumericLedger, lines: Int32Array): Int32Array {
  const amounts = new Float64Array(lines).map((line) => amount[line]!)
  const same = commonest(amounts)
  if (same.count * 4 >= lines.length) return lines.filter((line) => amount[line] === same.value)
  const orders = amounts.map((each) => Math.floor(Math.log10(each)))
  const {value} = commonest(orders)
  return lines.filter((_, at) => orders[at] === value).sort((a, b) => amount[b]! - amount[a]! || a - b)
}

const remark = (name: string, values: NonNullable<Message['values']>): Message => ({key: `hit.digits.${name}`, values})

function pairRemarks(pairs: readonly number[], rows: number, often: readonly number[]): Message[] {
  const shares = pairs.map((count) => count / rows)
  return [
    rows < minRowsForPairVerdict
      ? remark('noVerdict', {rows, fewest: minRowsForPairVerdict})
      : remark('deviation', conformity(shares, lowestDigitPair, [0.0012, 0.0018, 0.0022])),
    remark(often.length > 0 ? 'oftenPairs' : 'noPairs', {digits: often.join(', ')}),
    ...(often.length > maxPairs ? [remark('mostPairs', {most: maxPairs})] : []),
  ]
}

export const benfordTest: LedgerTest = {
  kinds: transactionLedgerKinds,
  reads: ['amount'],
  defaults: () => ({least: 10_00, perPair: 20}),
  skips(book, {least}) {
    const isTooFew = countLedgerRowsWhere(book, (line) => book.amount[line]! >= least) < minRowsForDigits
    return [
      {reason: 'belowLeast', applies: (line) => book.amount[line]! < least},
      {reason: 'tooFew', applies: () => isTooFew},
    ]
  },
  find(book, {least, perPair}) {
    const pairAt = new Uint8Array(book.count + 1).map((_, line) =>
      book.amount[line]! >= least ? firstTwoDigits(book.amount[line]!) : 0,
    )
    const digitOf = (line: number) => Math.floor(pairAt[line]! / 10)
    const parts = buildLedgerBreakdown(book, 9, (line) => digitOf(line) - 1)
    const rows = parts.reduce((sum, {count}) => sum + count, 0)
    if (rows < minRowsForDigits)
      return {hits: [], parts, said: [{key: 'analysis.remark.tooFew', values: {rows, fewest: minRowsForDigits}}]}
    const shares = calculateFirstDigitProportions(parts)
    const digits = shares.flatMap((share, place) => (isTooOften(share, place + 1, rows) ? place + 1 : []))
    const wholeDigit = (digit: number): LedgerHit => ({
      lines: linesWhere(book, parts[digit - 1]?.count ?? 0, (line) => digitOf(line) === digit),
      note: {digit, expected: Math.round(rows * benfordExpectedShare(digit))},
    })
    // Results saved by older Mukda versions have no `perPair` parameter. Those versions flagged every ledger row whose
    // amount starts with a suspicious digit. An export of such a result must list the same rows.
    if (!perPair) return {hits: digits.values().map(wholeDigit), parts}
    const pairs = buildLedgerBreakdown(book, 90, (line) => pairAt[line]! - lowestDigitPair).map(({count}) => count)
    const often = findExcessPairs(pairs, rows)
    return {
      hits: often.slice(0, maxPairs).map(({pair, found, expected}, grade) => ({
        lines: findLargestCluster(
          book,
          linesWhere(book, found, (line) => pairAt[line] === pair),
        ).slice(0, perPair),
        note: {pair, found, expected: Math.round(expected)},
        grade,
      })),
      parts,
      pairs,
      said: [
        {key: 'analysis.remark.deviation', values: {rows, ...conformity(shares, 1, [0.006, 0.012, 0.015])}},
        ...(digits.length > 0 ? [remark('often', {digits: digits.join(', ')})] : []),
        ...pairRemarks(
          pairs,
          rows,
          often.map(({pair}) => pair),
        ),
      ],
    }
  },
}

function linesWhere(book: NumericLedger, count: number, is: (line: number) => boolean): Int32Array {
  const lines = new Int32Array(count)
  for (let line = 1, size = 0; line <= book.count; line++) if (is(line)) lines[size++] = line
  return lines
}
