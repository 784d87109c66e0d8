import test from 'ava'
import * as fc from 'fast-check'
import {formatDecimal, formatScore, multiplyDivideRounded, parseScaledDecimal} from '#modules/performance/decimal.ts'
import {
  calculateIndicatorScore,
  calculateWeightedScore,
  convertTargetsToScale,
  levelPointsByScale,
} from '#modules/performance/indicator/score.ts'

const units = (...values: number[]) => values.map((value) => value * 10_000)

test('a result between two target levels gets an interpolated score, capped at both ends of the scale', (t) => {
  const targets = units(70, 75, 80, 85, 90)
  const scored = {scale: '1-5', direction: 'rising', targets} as const
  t.is(calculateIndicatorScore({...scored, value: 820_000}), 340_000)
  t.is(calculateIndicatorScore({...scored, value: 850_000}), 400_000)
  t.is(calculateIndicatorScore({...scored, value: 990_000}), 500_000, 'capped above')
  t.is(calculateIndicatorScore({...scored, value: 10_000}), 100_000, 'capped below')
  t.is(calculateIndicatorScore({...scored, value: null}), 100_000, 'no data')
})

test('for an indicator where lower is better, a lower result scores more points', (t) => {
  const scored = {scale: '50-75-100', direction: 'falling', targets: units(30, 20, 15)} as const
  t.is(calculateIndicatorScore({...scored, value: 250_000}), 6_250_000)
  t.is(calculateIndicatorScore({...scored, value: 150_000}), 10_000_000)
  t.is(calculateIndicatorScore({...scored, value: 400_000}), 5_000_000)
})

test('a yes/no indicator scores the highest points for yes and the lowest for no', (t) => {
  const scored = {scale: '1-5', direction: 'yes-no', targets: []} as const
  t.is(calculateIndicatorScore({...scored, value: 10_000}), 500_000)
  t.is(calculateIndicatorScore({...scored, value: 0}), 100_000)
})

/** Reference implementation of the score: interpolates linearly between the two nearest targets, using BigInt. */
function independent(points: readonly number[], targets: number[], value: number, falling: boolean): number {
  const [xs, x] = falling ? [targets.map((at) => -at), -value] : [targets, value]
  if (x <= xs[0]!) return points[0]!
  for (let at = 1; at < xs.length; at++) {
    if (x > xs[at]!) continue
    const [x0, x1, y0, y1] = [xs[at - 1]!, xs[at]!, points[at - 1]!, points[at]!].map(BigInt) as [
      bigint,
      bigint,
      bigint,
      bigint,
    ]
    // Interpolate linearly between the two targets: y = (y0 (x1 - x) + y1 (x - x0)) / (x1 - x0). Round to the nearest
    // integer, with halves rounded up.
    const over = x1 - x0
    const sum = y0 * (x1 - BigInt(x)) + y1 * (BigInt(x) - x0)
    return Number((2n * sum + over) / (2n * over))
  }
  return points.at(-1)!
}

const agreement = fc.constantFrom('1-5' as const, '50-75-100' as const).chain((scale) => {
  const levels = levelPointsByScale[scale].length
  const target = fc.oneof(fc.integer({min: -1000, max: 1000}), fc.integer({min: -1e15, max: 1e15}))
  const indicator = fc.record({
    targets: fc.uniqueArray(target, {minLength: levels, maxLength: levels}),
    falling: fc.boolean(),
    value: target,
    weight: fc.integer({min: 1, max: 3000}),
  })
  return fc.record({scale: fc.constant(scale), indicators: fc.array(indicator, {minLength: 1, maxLength: 12})})
})

test('the scores of randomly generated agreements match an independent calculation', async (t) => {
  await fc.assert(
    fc.property(agreement, ({scale, indicators}) => {
      const rows = indicators.map(({targets, falling, value, weight}) => {
        const inOrder = targets.toSorted((a, b) => (falling ? b - a : a - b))
        const direction = falling ? 'falling' : 'rising'
        const score = calculateIndicatorScore({scale, direction, targets: inOrder, value})
        t.is(score, independent(levelPointsByScale[scale], inOrder, value, falling))
        return {weight, score}
      })
      const weights = rows.reduce((sum, {weight}) => sum + BigInt(weight), 0n)
      const sum = rows.reduce((all, {weight, score}) => all + BigInt(weight) * BigInt(score), 0n)
      t.is(calculateWeightedScore(rows).score, Number((2n * sum + weights) / (2n * weights)))
    }),
    {numRuns: 2000},
  )
})

test('decimal numbers are parsed and formatted without losing precision', async (t) => {
  t.deepEqual(parseScaledDecimal('๙๙.๙๙ %', 2), {ok: true, units: 9999})
  t.deepEqual(parseScaledDecimal('-1,234.5', 4), {ok: true, units: -12_345_000})
  t.false(parseScaledDecimal('1,23', 4).ok)
  t.false(parseScaledDecimal('0.333', 2).ok)
  t.is(multiplyDivideRounded(1, 1, 2), 1)
  t.is(formatScore(434_565), '4.35')
  await fc.assert(
    fc.property(fc.integer({min: -1e15 + 1, max: 1e15 - 1}), (value) => {
      t.deepEqual(parseScaledDecimal(formatDecimal(value, 4), 4), {ok: true, units: value})
    }),
  )
})

test('converting targets to another scoring scale keeps each target at the same relative position on the scale', async (t) => {
  t.deepEqual(convertTargetsToScale([70, 75, 80, 85, 90], '1-5', '50-75-100'), [70, 80, 90])
  t.deepEqual(convertTargetsToScale([90, 80, 60], '50-75-100', '1-5'), [90, 85, 80, 70, 60])
  t.deepEqual(convertTargetsToScale([], '50-75-100', '1-5'), [], 'an indicator without targets has none there either')
  const targets = fc.uniqueArray(fc.integer({min: -1e9, max: 1e9}), {minLength: 3, maxLength: 3})
  await fc.assert(
    fc.property(targets, fc.integer({min: -1e9, max: 1e9}), (given, each) => {
      const three = given.map((target) => target * 2).sort((a, b) => a - b)
      const own = three
      const other = convertTargetsToScale(three, '50-75-100', '1-5')
      const score = calculateIndicatorScore({scale: '50-75-100', direction: 'rising', targets: own, value: each})
      const carried = calculateIndicatorScore({scale: '1-5', direction: 'rising', targets: other, value: each})
      t.true(Math.abs((score - 5_000_000) / 5_000_000 - (carried - 100_000) / 400_000) < 0.00001)
    }),
  )
})
