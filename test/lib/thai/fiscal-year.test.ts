import test from 'ava'
import * as fc from 'fast-check'
import {addDays, fiscalQuarterOf, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {arbitraryDay} from './days.ts'

test('the fiscal year begins on 1 October and is named after the Buddhist Era year in which it ends', (t) => {
  t.is(fiscalYearOf('2026-09-30'), 2569)
  t.is(fiscalYearOf('2026-10-01'), 2570)
  t.is(fiscalYearOf('2027-01-15'), 2570)
  t.is(fiscalYearStart(2570), '2026-10-01')
  t.is(fiscalYearEnd(2570), '2027-09-30')
})

test('fiscal quarters begin in October, January, April and July', (t) => {
  const quarters = ['2026-10-01', '2026-12-31', '2027-01-01', '2027-03-31', '2027-04-01', '2027-06-30', '2027-07-01']
  t.deepEqual(quarters.map(fiscalQuarterOf), [1, 1, 2, 2, 3, 3, 4])
  t.is(fiscalQuarterOf('2027-09-30'), 4)
})

test('every date lies between the start and end of its fiscal year, and fiscal years have no gaps', async (t) => {
  await fc.assert(
    fc.property(arbitraryDay, (day) => {
      const year = fiscalYearOf(day)
      t.true(fiscalYearStart(year) <= day && day <= fiscalYearEnd(year))
      t.is(addDays(fiscalYearEnd(year), 1), fiscalYearStart(year + 1))
    }),
  )
})
