import test from 'ava'
import {mergeHolidayChanges, parseHolidayYear} from '#services/settings/holiday.ts'
import {listBuiltInHolidays} from '#thai'

test('each invalid line in a year’s holiday list is reported with its line number', (t) => {
  const {days, problems} = parseHolidayYear(
    '1/1/2571 วันขึ้นปีใหม่\nวันสงกรานต์\n1/1/2570 ก\n2028-01-01 ข\n6 เม.ย. 2571: วันจักรี',
    2571,
  )
  t.deepEqual(days, [
    {day: '2028-01-01', name: 'วันขึ้นปีใหม่'},
    {day: '2028-04-06', name: 'วันจักรี'},
  ])
  t.deepEqual(
    problems.map(({message}) => [message.key, message.values?.line]),
    [
      ['setting.holiday.line.unreadable', 2],
      ['setting.holiday.line.otherYear', 3],
      ['setting.holiday.line.twice', 4],
    ],
  )
})

test('a holiday name that is too long is rejected, not truncated', (t) => {
  const {days, problems} = parseHolidayYear(`1/1/2571 ${'ก'.repeat(201)}`, 2571)
  t.deepEqual([days, problems.map(({message}) => message.key)], [[], ['setting.holiday.line.tooLong']])
})

test('a year’s unconfirmed built-in holidays are marked as doubtful until the office enters its own holiday list for that year', (t) => {
  const doubtful = (years: number[]) =>
    mergeHolidayChanges(listBuiltInHolidays(), {latest: new Map(), years: new Set(years)}).filter(
      (line) => line.certainty === 'doubtful',
    )
  t.true(doubtful([]).length > 0)
  t.true(doubtful([]).every(({day}) => day.startsWith('2027')))
  t.is(doubtful([2027]).length, 0)
})
