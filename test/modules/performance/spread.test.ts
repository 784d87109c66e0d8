import test from 'ava'
import * as fc from 'fast-check'
import {
  buildHistogramColumns,
  buildStackedBarSegments,
  calculateScoreDistribution,
} from '#modules/performance/calibration/spread/spread.ts'
import type {RatingBand} from '#modules/performance/round/scheme.ts'

test('the mean score is weighted by the number of forms, and each grade has its count', (t) => {
  const bands = [{grade: 'high'}, {grade: 'middle'}, {grade: 'low'}] as unknown as RatingBand[]
  const counts = [
    {grade: 'low', count: 1, sum: 6002},
    {grade: 'high', count: 2, sum: 19_000},
    {grade: 'high', count: 1, sum: 9000},
  ]
  t.deepEqual(calculateScoreDistribution(counts, bands), {count: 4, mean: 8501, grades: [3, 0, 1]})
  t.deepEqual(calculateScoreDistribution([], bands), {count: 0, mean: 0, grades: [0, 0, 0]})
})

test('the bar segments of the ratings are contiguous, add up to 100 % and are each within a hundredth of the exact percentage', async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.nat(500), {minLength: 1}), (counts) => {
      const total = counts.reduce((sum, count) => sum + count)
      let end = 0
      for (const [at, {x, width}] of buildStackedBarSegments(counts).entries()) {
        t.is(Math.round(x * 100), end)
        t.true(Math.abs(width * total - counts[at]! * 100) <= total / 100)
        end += Math.round(width * 100)
      }
      t.is(end, total === 0 ? 0 : 10_000)
    }),
    {seed: 2570},
  )
})

test('the score histogram sums the counts of each column and includes the empty columns in between', (t) => {
  t.deepEqual(
    buildHistogramColumns([
      {from: 8400, count: 1},
      {from: 8000, count: 2},
      {from: 8400, count: 3},
    ]),
    [
      {from: 8000, count: 2},
      {from: 8200, count: 0},
      {from: 8400, count: 4},
    ],
  )
  t.deepEqual(buildHistogramColumns([]), [])
})
