import test from 'ava'
import * as fc from 'fast-check'
import {type CascadedResult, calculateRollUps, filterHighestLevelResults} from '#modules/performance/cascade/roll-up.ts'
import type {IndicatorTable, RollUpMethod} from '#modules/performance/tables.ts'

const cases = {
  measure: 'เรื่อง',
  direction: 'rising',
  targets: '[10000]',
  periodTargets: null,
  fraction: null,
} as IndicatorTable
const percent = {...cases, measure: 'ร้อยละ'}
const share = {...percent, fraction: JSON.stringify({numerator: 'จ่าย', denominator: 'ได้รับ', multiplier: 100})}

const carrier = (value: number | null, more: Partial<CascadedResult> = {}): CascadedResult => ({
  ...{name: 'หน่วยงาน', level: 'agency', isSent: true, measure: 'เรื่อง', direction: 'rising', weight: 1000},
  ...{id: 'i', unitId: 'u', officialId: null, notDue: false},
  ...{value, numerator: null, denominator: null, ...more},
})

const offered = (indicator: IndicatorTable, carriers: CascadedResult[]): Partial<Record<RollUpMethod, number | null>> =>
  Object.fromEntries(calculateRollUps(indicator, carriers).map(({rollUp, value}) => [rollUp, value]))

test('rolled-up sums and means are accurate to half a hundredth in any order, and missing values never count as zero', async (t) => {
  const row = fc.record({value: fc.integer({min: -1e13, max: 1e13}), weight: fc.integer({min: 1, max: 10_000})})
  const property = fc.property(fc.array(row, {minLength: 1, maxLength: 30}), (rows) => {
    const carriers = rows.map(({value, weight}) => carrier(value, {weight}))
    const offers = offered(cases, carriers)
    t.is(
      offers.sum,
      rows.reduce((sum, {value}) => sum + value, 0),
    )
    for (const rollUp of ['mean', 'weighted'] as const) {
      const mean = BigInt(offers[rollUp] ?? Number.NaN)
      const weightOf = ({weight}: {weight: number}) => BigInt(rollUp === 'mean' ? 1 : weight)
      const off = rows.reduce((sum, each) => sum + (mean - BigInt(each.value)) * weightOf(each), 0n)
      const allowed = rows.reduce((sum, each) => sum + 50n * weightOf(each), 0n)
      t.true(mean % 100n === 0n && off > -allowed && off <= allowed, rollUp)
    }
    t.deepEqual(offered(cases, [carrier(null), ...carriers.toReversed(), carrier(7, {measure: 'วัน'})]), offers)
  })
  await fc.assert(property, {seed: 2570, numRuns: 200})
})

test('a combined ratio is the sum of the agencies’ numerators over the sum of their denominators, however the work is divided', async (t) => {
  const parts = fc.record({numerator: fc.nat(1e9), denominator: fc.integer({min: 1e4, max: 1e9})})
  const property = fc.property(fc.array(parts, {minLength: 1, maxLength: 30}), (rows) => {
    const numerator = rows.reduce((sum, row) => sum + row.numerator, 0)
    const denominator = rows.reduce((sum, row) => sum + row.denominator, 0)
    const [sum] = calculateRollUps(
      share,
      rows.map((row) => carrier(0, {...row, measure: 'ร้อยละ'})),
    )
    t.like(sum, {rollUp: 'sum', numerator, denominator})
    t.true(Math.abs((sum?.value ?? 0) - (numerator / denominator) * 1e6) <= 50.001)
  })
  await fc.assert(property, {seed: 2570, numRuns: 200})
})

test('agencies’ results cannot be summed if they are percentages without a numerator and denominator, missing, yes/no, or too large in total', (t) => {
  const rates = [carrier(800_000, {measure: 'ร้อยละ'}), carrier(900_000, {measure: 'ร้อยละ', weight: 3000})]
  t.deepEqual(offered(percent, rates), {mean: 850_000, weighted: 875_000})
  t.deepEqual(offered(share, rates), {mean: 850_000, weighted: 875_000}, 'their parts are not known')
  t.deepEqual(offered(cases, [carrier(null)]), {})
  t.deepEqual(offered({...cases, direction: 'yes-no'}, [carrier(10_000, {direction: 'yes-no'})]), {})
  t.deepEqual(Object.keys(offered(cases, [carrier(9e14), carrier(9e14)])), ['mean', 'weighted'])
})

test('the mean of agencies’ results keeps four decimal places if the indicator’s targets have that precision', (t) => {
  t.is(offered({...cases, targets: '[125]'}, [carrier(120), carrier(130)]).mean, 125)
})

test('when results are combined, an individual’s result is ignored if an agency-level result exists', (t) => {
  t.deepEqual(filterHighestLevelResults([carrier(1, {level: 'person'}), carrier(2)]), [carrier(2)])
})
