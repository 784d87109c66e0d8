import test from 'ava'
import * as fc from 'fast-check'
import {evaluateSample, findSampleEvaluationBlocker} from '#modules/audit/analytics/sampling/evaluation.ts'
import {readDecimal} from '#modules/audit/analytics/sampling/plan.fields.ts'
import {
  calculateUpperErrorCount,
  sampleSize,
  upperErrorLimitByDistribution,
} from '#modules/audit/analytics/sampling/statistics.ts'
import type {
  DrawnSample,
  SampleExamination,
  TickMark,
  TickSheet,
  TickSheetItem,
} from '#modules/audit/analytics/sampling/tick-sheet.ts'

type Row = Partial<TickSheetItem> & {error?: number; mark?: TickMark | null}

/** Builds a tested sample with its test sheet. By default each row has a book value of 1,000 and no error. */
function examined(
  kind: DrawnSample['kind'],
  strata: DrawnSample['strata'],
  rows: Row[],
  more: Partial<TickSheet> = {},
) {
  const items = rows.map((row, at) => ({number: at, book: 1000, stratum: 0, draws: 1, ...row}))
  const ticks = items.map(({book, error = 0, mark = 'pass'}) => ({marks: [mark], audited: Number(book) - error}))
  const sheet = {checks: ['ก'], measure: 'monetary', confidence: 95, tolerable: 5, bookValue: null, ticks, ...more}
  return {sample: {kind, strata, items}, sheet} as unknown as SampleExamination
}

const times = (count: number, row: Row = {}): Row[] => Array(count).fill(row)
const million = [{count: 1000, amount: 1_000_000}]

test('a sample of the planned size with the expected deviations is accepted', async (t) => {
  const between = (min: number, max: number) => fc.integer({min, max})
  const holds = fc.property(
    between(80, 99),
    between(4, 20),
    between(0, 2),
    between(1, 900),
    (confidence, tolerable, expected, population) => {
      const n = sampleSize('attribute', {confidence, tolerable, expected})!
      const isEnough = (size: number) =>
        upperErrorLimitByDistribution.binomial(confidence, size, Math.ceil((size * expected) / 100)) <= tolerable / 100
      t.is(Array.from({length: n}, (_, at) => at + 1).find(isEnough), n)
      const few = sampleSize('attribute', {confidence, tolerable, expected, population})!
      t.true(
        few === population ||
          calculateUpperErrorCount(confidence, few, Math.ceil((few * expected) / 100), population) * 100 <
            tolerable * population,
      )
    },
  )
  await fc.assert(holds, {numRuns: 40, seed: 46})
})

test('a decimal number is parsed exactly, and any other text gives NaN', async (t) => {
  await fc.assert(
    fc.property(fc.integer(), (value) => readDecimal(String(value / 1000)) === value / 1000),
    {seed: 46},
  )
  t.is(readDecimal('๒.๕'), 2.5)
  for (const text of ['', '0x10', 'Infinity', '1,5', '1.2.3']) t.is(readDecimal(text), Number.NaN)
})

test('as more sampled items fail, the verdict goes from accepted to inconclusive to material, and untested items are ignored', (t) => {
  const among60 = (count: number, mark: TickMark | null) =>
    examined('random', million, [...times(count, {mark}), ...times(60 - count)], {measure: 'attribute'})
  t.deepEqual(
    [0, 1, 3, 4].map((count) => evaluateSample(among60(count, 'fail'))?.verdict),
    ['accept', 'inconclusive', 'inconclusive', 'material'],
  )
  t.is(evaluateSample(among60(1, null)), null)
  t.like(evaluateSample(among60(30, 'na')), {total: 500, verdict: 'inconclusive'})
  t.is(findSampleEvaluationBlocker(among60(60, 'na')), 'noneApplies')
})

test('errors in items selected with certainty are not extrapolated, and understatements do not offset overstatements', (t) => {
  const rows = [{book: 500_000, error: 7000, stratum: null}, {error: 250}, {error: -500}, ...times(48)]
  const [none = 0, one = 0] = [0, 1].map((k) => upperErrorLimitByDistribution.binomial(95, 50, k))
  t.like(evaluateSample(examined('monetary', million, rows)), {
    found: 7250,
    projected: 9500,
    upper: Math.ceil(7000 + 500_000 * (none + (one - none) / 4)),
    understated: {found: 500, projected: 5000},
  })
  t.is(evaluateSample(examined('monetary', million, times(100, {error: -100})))?.verdict, 'understated')
})

test('in a monetary unit sample, the error of an item that was drawn three times has triple weight in the projected error', (t) => {
  t.is(
    evaluateSample(examined('monetary', million, [{book: 300_000, error: 150_000, draws: 3}, ...times(7)]))?.projected,
    150_000,
  )
})

test('each stratum’s error is projected separately, and a stratum sampled with a single item gives no upper limit', (t) => {
  const strata = [...million, {count: 10, amount: 10_000}, {count: 1, amount: 1000}]
  const rows = [{error: 10}, {}, {stratum: 1, error: 100}, {stratum: 2, error: 7}]
  t.is(evaluateSample(examined('strata', strata, [...rows, {stratum: 1}]))?.projected, 5507)
  t.like(evaluateSample(examined('strata', strata, rows)), {upper: null, verdict: 'unbounded'})
})

test('a small error-free sample is inconclusive, but an error-free test of the whole population is accepted', (t) => {
  t.is(evaluateSample(examined('random', million, times(5)))?.verdict, 'inconclusive')
  t.like(evaluateSample(examined('random', [{count: 5, amount: 5000}], times(5))), {upper: 0, verdict: 'accept'})
  t.is(
    findSampleEvaluationBlocker(examined('random', [{count: 9, amount: null}], times(5), {bookValue: 4999})),
    'bookValue',
  )
})

test('an error-free random sample sized for a small population is also accepted in a monetary evaluation', (t) => {
  const n = sampleSize('attribute', {confidence: 95, tolerable: 5, expected: 0, population: 200})!
  t.is(evaluateSample(examined('random', [{count: 200, amount: 200_000}], times(n)))?.verdict, 'accept')
})

test('the upper error limit is at least the projected error, which is at least the error found', async (t) => {
  const errors = fc.array(fc.record({error: fc.integer({min: -1000, max: 1000})}), {minLength: 2, maxLength: 40})
  const holds = fc.property(fc.constantFrom('random', 'monetary'), errors, (kind, rows) => {
    const {found, projected, upper} = evaluateSample(examined(kind, million, rows))!
    t.true(Number.isInteger(upper) && found <= projected && projected <= upper!)
  })
  await fc.assert(holds, {numRuns: 60, seed: 46})
})
