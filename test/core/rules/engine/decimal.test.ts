import test from 'ava'
import * as fc from 'fast-check'
import {sumDecimals} from '#core/rules/decimal.ts'

test('decimals are added without floating-point error', (t) => {
  t.is(sumDecimals([0.1, 0.2]), 0.3)
  t.is(sumDecimals([70.1, 29.9]), 100)
  t.is(sumDecimals([1e21, 1]), 1e21)
  t.is(sumDecimals([1.5e-7, -1.5e-7]), 0)
  t.is(sumDecimals([-0.3, 0.1]), -0.2)
  t.is(sumDecimals([]), 0)
})

test('a sum of hundredths is exact', async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.integer({min: -1_000_000, max: 1_000_000}), {maxLength: 20}), (hundredths) => {
      t.is(sumDecimals(hundredths.map((each) => each / 100)), hundredths.reduce((sum, each) => sum + each, 0) / 100)
    }),
  )
})
