// Tests an indicator's targets and results. Values are in ten-thousandths.
import test from 'ava'
import * as fc from 'fast-check'
import {calculateResultValue, validateResultFigures} from '#modules/performance/indicator/figures.ts'
import {getTargetsForPeriod} from '#modules/performance/indicator/measurement.ts'
import type {IndicatorTable} from '#modules/performance/tables.ts'

const percentage = (targets: number[], periodTargets: object | null = null) =>
  ({
    direction: 'rising',
    targets: JSON.stringify(targets),
    periodTargets: periodTargets && JSON.stringify(periodTargets),
    fraction: JSON.stringify({numerator: 'done', denominator: 'planned', multiplier: 100}),
  }) as IndicatorTable

const eighty = percentage([800_000])
const twoThirds = {numerator: 20_000, denominator: 30_000}

test('a reporting period uses its own targets if it has any, and otherwise the annual targets, prorated if the indicator says so', (t) => {
  const prorated = percentage([10, 800_000], {prorated: true, own: {6: [1, 2]}})
  t.deepEqual(getTargetsForPeriod(prorated, 6), [1, 2])
  t.deepEqual(getTargetsForPeriod(prorated, 9), [8, 600_000])
  t.deepEqual(getTargetsForPeriod(eighty, 9), [800_000])
})

test('a result calculated from a fraction is rounded to two decimal places, or to four if any target has more than two', (t) => {
  t.is(calculateResultValue(eighty, twoThirds), 666_700)
  t.is(calculateResultValue(percentage([800_000, 800_010]), twoThirds), 666_667)
  t.is(calculateResultValue(percentage([800_000], {prorated: false, own: {6: [400_010]}}), twoThirds), 666_667)
})

test('a fraction of exactly 1.005 % is rounded up, which floating point would not do', (t) => {
  t.is(calculateResultValue(eighty, {numerator: 201, denominator: 20_000}), 10_100)
})

test('a percentage is within half a hundredth of the exact fraction, however large its parts are', async (t) => {
  await fc.assert(
    fc.property(fc.bigInt(0n, 10n ** 14n), fc.bigInt(1n, 10n ** 14n), (part, rest) => {
      const whole = part + rest
      const value = calculateResultValue(eighty, {numerator: Number(part), denominator: Number(whole)})!
      const error = BigInt(value) * whole - part * 1_000_000n
      t.true(value % 100 === 0 && -50n * whole < error && error <= 50n * whole)
    }),
    {seed: 2570},
  )
})

test('a result is rejected if its fraction is incomplete, its value differs from the fraction, or it is too large to store', (t) => {
  const refusedFields = (typed: object) =>
    validateResultFigures(eighty, {...twoThirds, ...typed}).map(({field}) => field)
  t.deepEqual(refusedFields({value: 666_700}), [])
  t.deepEqual(refusedFields({value: 666_600}), ['value'])
  t.deepEqual(refusedFields({denominator: null}), ['denominator'])
  t.deepEqual(refusedFields({numerator: 10 ** 9, denominator: 1}), ['numerator'])
})
