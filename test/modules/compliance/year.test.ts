import test from 'ava'
import {
  findAdjacentYears,
  listYearsWithResults,
  parseStartedFiscalYear,
  type ResultHistoryCoverage,
  resolveComplianceYear,
} from '#modules/compliance/year.ts'

const today = '2027-01-15'
const checkedAt = '2027-01-10T02:00:00.000Z'
const days = [
  {day: '2024-03-31', checkedAt},
  {day: '2024-09-30', checkedAt},
]
const reach: ResultHistoryCoverage = {firstOn: '2026-09-30', days, today}

test('the current year uses the current results, and a past year uses the results stored by its last day', (t) => {
  t.like(resolveComplianceYear(2570, reach), {asOf: today, source: 'standing'})
  t.like(resolveComplianceYear(2569, reach), {asOf: '2026-09-30', source: 'kept'})
  t.like(resolveComplianceYear(2569, {...reach, firstOn: '2026-10-01'}), {asOf: '2026-09-30', source: 'none'})
})

test('a year before results were stored has data only if its last day was checked', (t) => {
  t.like(resolveComplianceYear(2567, reach), {asOf: '2024-09-30', source: 'checked', checkedAt})
  t.like(resolveComplianceYear(2568, reach), {source: 'none', checkedAt: null})
})

test('no year has data if no check has ever run', (t) => {
  const never: ResultHistoryCoverage = {firstOn: null, days: [], today}
  t.is(resolveComplianceYear(2570, never).source, 'none')
  t.deepEqual(listYearsWithResults(never), [2570])
})

test('only years with data are offered, and a check of a mid-year or future date adds no year', (t) => {
  t.deepEqual(listYearsWithResults(reach), [2570, 2569, 2567])
  t.deepEqual(listYearsWithResults({...reach, days: [{day: '2030-09-30', checkedAt}]}), [2570, 2569])
})

test('year navigation goes forward to the current year and back to the year before the first with data', (t) => {
  t.deepEqual(findAdjacentYears(2570, reach), {previous: 2569, next: null})
  t.deepEqual(findAdjacentYears(2567, reach), {previous: 2566, next: 2568})
  t.deepEqual(findAdjacentYears(2566, reach), {previous: null, next: 2567})
})

test('a year in a URL is accepted only if it is a valid fiscal year that has begun', (t) => {
  for (const [text, year] of [
    ['2570', 2570],
    ['2500', 2500],
    ['2571', null],
    ['2027', null],
    ['02570', null],
    ['x', null],
  ] as const)
    t.is(parseStartedFiscalYear(text, today), year, text)
  t.is(parseStartedFiscalYear('2570', '2026-09-30'), null)
})
