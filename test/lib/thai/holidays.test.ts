import test from 'ava'
import {buildDefaultHolidayCalendar, isDay, listBuiltInHolidays, listBuiltInHolidayYears, weekdayOf} from '#thai'

const holidays = listBuiltInHolidays()
const ofYear = (year: number) => holidays.filter(({day}) => day.startsWith(String(year))).map(({day}) => day.slice(5))

test('the bundled holiday table for 2026 (B.E. 2569) lists exactly the holidays that government offices observe', (t) => {
  t.deepEqual(
    ofYear(2026).join(' '),
    '01-01 01-02 03-03 04-06 04-13 04-14 04-15 05-04 05-13 05-31 06-01 06-03 07-28 07-29 07-30 08-12 10-13 10-23 12-05 12-07 12-10 12-31',
  )
})

test('the bundled holidays for 2027 (B.E. 2570) are marked as unconfirmed, and omit Royal Ploughing Day', (t) => {
  t.deepEqual(
    ofYear(2027).join(' '),
    '01-01 02-21 02-22 04-06 04-13 04-14 04-15 05-04 05-20 06-03 07-18 07-19 07-20 07-28 08-12 10-13 10-23 10-25 12-05 12-06 12-10 12-31',
  )
  for (const {day, certainty} of holidays) t.is(certainty, day < '2027' ? 'confirmed' : 'doubtful', day)
})

test('the holiday table lists each date once, in order, with a Thai and an English name', (t) => {
  const days = holidays.map(({day}) => day)
  t.deepEqual(days, [...new Set(days)].sort())
  for (const {day, nameTh, nameEn} of holidays) {
    t.true(isDay(day))
    t.regex(nameTh, /^วัน/)
    t.regex(nameEn, /^[A-Z]/)
  }
})

test('the substitution days for holidays on a weekend all fall on weekdays', (t) => {
  const calendar = buildDefaultHolidayCalendar()
  const substitutions = holidays.filter(({nameEn}) => nameEn.startsWith('Substitution'))
  t.is(substitutions.length, 6)
  for (const {day} of substitutions) t.true(weekdayOf(day) >= 1 && weekdayOf(day) <= 5, day)
  t.is(calendar.holiday('2026-06-01'), 'วันหยุดชดเชยวันวิสาขบูชา')
})

test('the default holiday calendar covers only the years that have a bundled holiday table', (t) => {
  t.deepEqual(listBuiltInHolidayYears(), [2026, 2027])
  const calendar = buildDefaultHolidayCalendar()
  t.true(calendar.covers('2026-01-01'))
  t.true(calendar.covers('2027-12-31'))
  t.false(calendar.covers('2025-12-31'))
  t.false(calendar.covers('2028-01-01'))
  t.is(calendar.holiday('2026-05-01'), null)
})
