import test from 'ava'
import * as fc from 'fast-check'
import {calculateSalaryCut} from '#modules/integrity/penalty/penalty.ts'

test('a 4 % deduction from a salary of 28,455 baht is 1,130 baht a month', (t) => {
  t.is(calculateSalaryCut(2_845_500, 4, 1000), 113_000)
})

test('a salary deduction is the percentage of the salary, rounded down to whole tens of baht', async (t) => {
  const round = fc.integer({min: 1, max: 4000}).map((count) => count * 25_000)
  const nearRound = fc.tuple(round, fc.integer({min: -1, max: 1})).map(([satang, off]) => satang + off)
  await fc.assert(
    fc.property(fc.oneof(nearRound, fc.integer({min: 1, max: 10 ** 9})), fc.constantFrom(2, 4), (salary, percent) => {
      const cut = BigInt(calculateSalaryCut(salary, percent, 1000))
      const exact = BigInt(salary) * BigInt(percent)
      t.true(cut % 1000n === 0n && cut * 100n <= exact && exact < (cut + 1000n) * 100n)
    }),
    {seed: 2570, numRuns: 300},
  )
})
