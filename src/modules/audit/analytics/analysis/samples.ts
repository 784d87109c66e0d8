// Draws reproducible samples from a ledger (docs/reference/sampling.md). Do not change the algorithm, or
// stored samples could no longer be reproduced. `side` limits a sample to positive or negative amounts; a stored sample
// without it must still be drawn from all rows.
import {invalidField} from '#lib'
import {drawSample} from '../../fieldwork/paper/sample.ts'
import type {AnalysisParameters, BreakdownRow, LedgerHit, LedgerTestOutput, SampleKind} from './analysis.ts'
import {
  absoluteRowAmount,
  buildLedgerBreakdown,
  buildSkippedRowsRemark,
  countLedgerRowsWhere,
  type NumericLedger,
} from './book.ts'

/** Returns whether a row is outside the sampled population because its amount has the opposite sign. */
export const isRowExcludedBySign = (book: NumericLedger, side: AnalysisParameters['side'], line: number): boolean =>
  side !== undefined && book.amount[line]! < 0 !== (side === 'negative')

/**
 * Counts and sums a ledger's positive rows, or its negative rows if `side` is 'negative'. Only rows with an absolute
 * amount of at least `least` are included. The loop avoids function calls for speed, because it runs several times for
 * each sample.
 */
function totalRowsFromAmount(
  {amount: amounts}: NumericLedger,
  side: AnalysisParameters['side'],
  least: number,
): BreakdownRow {
  const sign = side === 'negative' ? -1 : 1
  const part = {count: 0, amount: 0}
  for (let line = 1; line < amounts.length; line++) {
    const amount = sign * amounts[line]!
    if (!(amount >= least)) continue
    part.count += 1
    part.amount += amount
  }
  return part
}

/**
 * Returns the number and total amount of the ledger rows from which a sample is drawn. When positive rows are sampled,
 * rows with a zero or missing amount are counted too. The exception is monetary unit sampling, which can never select
 * them.
 */
function measurePopulation(
  book: NumericLedger,
  kind: SampleKind,
  side: AnalysisParameters['side'],
  negative: BreakdownRow,
): BreakdownRow {
  if (side === 'negative') return negative
  const {count, amount} = totalRowsFromAmount(book, 'positive', 1)
  if (!side) return {count: book.count, amount: amount + negative.amount}
  return {count: kind === 'monetary' ? count : book.count - negative.count, amount}
}

/**
 * Draws a random, stratified or monetary unit sample from a ledger.
 * @throws Refusal invalid if the ledger does not allow such a sample
 */
export function drawLedgerSample(book: NumericLedger, kind: SampleKind, terms: AnalysisParameters): LedgerTestOutput {
  const {size, side} = terms
  const negative = totalRowsFromAmount(book, 'negative', 1)
  const population = measurePopulation(book, kind, side, negative)
  const {count} = population
  if (count === 0 && side === 'negative') throw invalidField('side', 'sampling.problem.noRows')
  if (count === 0) throw invalidField('kind', 'sampling.problem.noRows')
  if (size > count) throw invalidField('size', 'paper.problem.sampleTooLarge', {count})
  const found = {random: drawRandomSample, strata: drawStratifiedSample, monetary: drawMonetaryUnitSample}[kind](
    book,
    terms,
    population,
  )
  const remark = {key: `sampling.remark.${side ?? 'all'}`, values: {rows: negative.count, amount: negative.amount}}
  return {...found, population, said: [...(found.said ?? []), ...(negative.count > 0 ? [remark] : [])]}
}

function drawRandomSample(
  book: NumericLedger,
  {size, seed, side}: AnalysisParameters,
  {count}: BreakdownRow,
): LedgerTestOutput {
  const places = drawSample({count, size, seed, method: 'random'})
  const hits: LedgerHit[] = []
  for (let line = 1, passed = 0; hits.length < size; line++)
    if (!isRowExcludedBySign(book, side, line) && ++passed === places[hits.length]) hits.push({lines: [line]})
  return {hits}
}

function drawStratifiedSample(book: NumericLedger, {size, seed, bounds, side}: AnalysisParameters): LedgerTestOutput {
  const stratumOf = (line: number) =>
    isRowExcludedBySign(book, side, line)
      ? -1
      : bounds.findLastIndex((bound) => absoluteRowAmount(book, line) > bound) + 1
  const parts = allocateToStrata(buildLedgerBreakdown(book, bounds.length + 1, stratumOf), size, side ? 2 : 1)
  const strata = parts.map(({count, drawn}, place) => ({
    places: new Set(drawSample({count, size: drawn, seed: `${seed}/${place + 1}`, method: 'random'})),
    passed: 0,
  }))
  const hits: LedgerHit[] = []
  for (let line = 1; line <= book.count; line++) {
    const place = stratumOf(line)
    const stratum = strata[place]
    if (stratum?.places.has(++stratum.passed)) hits.push({lines: [line], note: {stratum: place + 1}})
  }
  const unknown = side === 'negative' ? 0 : countLedgerRowsWhere(book, (line) => Number.isNaN(book.amount[line]))
  return {hits, parts, said: buildSkippedRowsRemark('noAmount', unknown)}
}

/**
 * Decides how many items to sample from each stratum (group of ledger rows). Every stratum first gets `least` items, or
 * all it has. Each remaining item goes to the stratum with the highest `amount / (drawn + 1)`.
 */
function allocateToStrata(strata: readonly BreakdownRow[], size: number, least: number): Required<BreakdownRow>[] {
  const parts = strata.map((part) => ({...part, drawn: Math.min(part.count, least)}))
  const fewest = parts.reduce((sum, {drawn}) => sum + drawn, 0)
  if (size < fewest) throw invalidField('size', 'analysis.problem.fewerThanStrata', {fewest})
  const weight = (one: Required<BreakdownRow>, other: Required<BreakdownRow>) =>
    BigInt(one.amount) * BigInt(other.drawn + 1)
  for (let left = size - fewest; left > 0; left--) {
    const open = parts.filter(({count, drawn}) => drawn < count)
    open.reduce((best, part) => (weight(part, best) >= weight(best, part) ? part : best)).drawn += 1
  }
  return parts
}

/**
 * Finds the ledger rows that are large enough to always be in a monetary unit sample. The threshold is the remaining
 * total divided by the remaining sample size. Setting those rows aside lowers the threshold, so the search repeats
 * until it finds no more.
 */
function findHighValueRows(book: NumericLedger, side: AnalysisParameters['side'], total: number, size: number) {
  let full = {count: 0, amount: 0, from: 0}
  while (full.count < size) {
    const from = Math.ceil((total - full.amount) / (size - full.count))
    const {count, amount} = totalRowsFromAmount(book, side, from)
    if (count === full.count) return {count, amount, from}
    full = {count, amount, from}
  }
  return full
}

/** Draws a monetary unit sample: each satang is a sampling unit, and a row is selected if any of its units is drawn. */
function drawMonetaryUnitSample(
  book: NumericLedger,
  {size, seed, side}: AnalysisParameters,
  {amount: total}: BreakdownRow,
): LedgerTestOutput {
  if (total < size || !Number.isSafeInteger(total)) throw invalidField('kind', 'analysis.problem.noMoney')
  const full = side ? findHighValueRows(book, side, total, size) : {count: 0, amount: 0, from: Number.POSITIVE_INFINITY}
  const left = size - full.count
  const drawn = left > 0 ? drawSample({count: total - full.amount, size: left, seed, method: 'interval'}) : []
  const hits: LedgerHit[] = []
  for (let line = 1, sum = 0, next = 0; line <= book.count; line++) {
    const amount = isRowExcludedBySign(book, side, line) ? 0 : absoluteRowAmount(book, line)
    const first = next
    if (amount >= full.from) hits.push({lines: [line]})
    else sum += amount
    while (next < left && drawn[next]! <= sum) next += 1
    if (next > first) hits.push(next - first > 1 ? {lines: [line], note: {count: next - first}} : {lines: [line]})
  }
  if (full.count === 0)
    return {hits, said: [{key: 'analysis.remark.interval', values: {total, interval: Math.ceil(total / size)}}]}
  const values = {total, interval: full.from, rows: full.count, amount: full.amount, left}
  return {hits, fullFrom: full.from, said: [{key: 'sampling.remark.inFull', values}]}
}
