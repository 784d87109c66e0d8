// Checks ledger sampling against an independent implementation of docs/reference/sampling.md.
import {createHash} from 'node:crypto'
import test from 'ava'
import * as fc from 'fast-check'
import {drawSample} from '#modules/audit'
import type {AnalysisParameters, SampleKind} from '#modules/audit/analytics/analysis/analysis.ts'
import {allocateNumericLedger} from '#modules/audit/analytics/analysis/book.ts'
import {drawLedgerSample} from '#modules/audit/analytics/analysis/samples.ts'

function drawn(amounts: number[], kind: SampleKind, terms: Partial<AnalysisParameters>) {
  const book = allocateNumericLedger(amounts.length, ['amount'])
  book.amount.set(amounts, 1)
  const {hits, parts = []} = drawLedgerSample(book, kind, terms as AnalysisParameters)
  return {hits: [...hits].map(({lines, note}) => ({line: lines[0] ?? 0, ...note})), parts}
}

const amounts = fc.array(fc.oneof(fc.integer({min: -5000, max: 5000}), fc.integer({min: 0, max: 1e13})), {
  minLength: 12,
  maxLength: 60,
})
const drawing = {size: fc.integer({min: 3, max: 12}), seed: fc.string()}

test('a monetary unit sample selects rows at evenly spaced amounts, however large the total', async (t) => {
  const agrees = fc.property(amounts, fc.record(drawing), (given, {size, seed}) => {
    const all = [...given, 2 ** 33]
    const ends = all.map((_, at) => all.slice(0, at + 1).reduce((sum, amount) => sum + BigInt(Math.abs(amount)), 0n))
    const total = ends.at(-1) ?? 0n
    const begin = createHash('sha256').update(`${seed}:0`).digest().readBigUInt64BE() % total
    const satang = Array.from({length: size}, (_, step) => (begin + BigInt(step) * total) / BigInt(size) + 1n)
    const lines = satang.map((each) => ends.findIndex((end) => each <= end) + 1)
    const {hits} = drawn(all, 'monetary', {size, seed})
    t.deepEqual(
      hits.flatMap(({line, count = 1}: {line: number; count?: number}) => Array(count).fill(line)),
      lines,
    )
  })
  await fc.assert(agrees, {numRuns: 60, seed: 28})
})

test('a stratified sample has the requested size, covers every stratum, and is a simple random sample within each', async (t) => {
  const bounds = [1000, 5000]
  const agrees = fc.property(amounts, fc.record(drawing), (all, {size, seed}) => {
    const {hits, parts} = drawn(all, 'strata', {size, seed, bounds})
    const stratumOf = (amount: number) => (Math.abs(amount) <= 1000 ? 1 : Math.abs(amount) <= 5000 ? 2 : 3)
    const expected = parts.flatMap(({drawn = 0}, at) => {
      const lines = all.flatMap((amount, place) => (stratumOf(amount) === at + 1 ? place + 1 : []))
      t.true(drawn <= lines.length && drawn >= Math.min(lines.length, 1))
      const places = drawSample({count: lines.length, size: drawn, seed: `${seed}/${at + 1}`, method: 'random'})
      return places.map((place) => ({line: lines[place - 1] ?? 0, stratum: at + 1}))
    })
    t.is(hits.length, size)
    t.deepEqual(
      hits,
      expected.sort((a, b) => a.line - b.line),
    )
  })
  await fc.assert(agrees, {numRuns: 60, seed: 28})
})

test('a stratified sample is allocated in proportion to each stratum’s total amount', (t) => {
  const all = [...Array(100).fill(10), ...Array(40).fill(100), ...Array(2).fill(5000)]
  const {parts} = drawn(all, 'strata', {size: 12, seed: '1', bounds: [10, 100]})
  t.deepEqual(
    parts.map(({drawn}) => drawn),
    [2, 8, 2],
  )
})

test('a sample that is not restricted to positive or negative amounts selects the same rows for a given seed as earlier releases did', (t) => {
  const all = Array.from({length: 40}, (_, at) => (at % 7 === 3 ? -1 : 1) * at ** 3 * 100).with(20, 500_000_00)
  const lines = (kind: SampleKind) =>
    drawn(all, kind, {size: 8, seed: '2569', bounds: [100_00, 5000_00]}).hits.map(({line}) => line)
  t.deepEqual(
    {random: lines('random'), strata: lines('strata'), monetary: lines('monetary')},
    {random: [1, 4, 6, 22, 28, 31, 35, 39], strata: [2, 11, 19, 20, 21, 24, 30, 32], monetary: [21, 28, 33, 37, 39]},
  )
})

test('a stratified sample of positive amounts has at least two rows per stratum and no negative row', (t) => {
  const all = [-1e9, 5, 50, 500, 1e9].flatMap((amount) => Array(100).fill(amount))
  const {parts, hits} = drawn(all, 'strata', {size: 60, seed: '1', bounds: [10, 100, 1000], side: 'positive'})
  t.deepEqual(
    parts.map(({drawn}) => drawn),
    [2, 2, 2, 54],
  )
  t.true(hits.every(({line}) => line > 100))
})

test('a monetary unit sample of only positive or only negative amounts has the requested size, and includes every row at or above the sampling interval', async (t) => {
  const sides = fc.constantFrom('positive' as const, 'negative' as const)
  const holds = fc.property(amounts, fc.record(drawing), sides, (all, {size, seed}, side) => {
    const own = all.map((amount) => Math.max(side === 'positive' ? amount : -amount, 0))
    fc.pre(own.filter(Boolean).length >= size)
    const lines = drawn(all, 'monetary', {size, seed, side}).hits.map(({line}) => line)
    const interval = own.reduce((sum, amount) => sum + amount) / size
    t.is(new Set(lines).size, size)
    t.true(own.every((amount, at) => (lines.includes(at + 1) ? amount > 0 : amount < interval)))
  })
  await fc.assert(holds, {numRuns: 100, seed: 28})
})
