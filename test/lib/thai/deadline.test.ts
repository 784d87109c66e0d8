import test from 'ava'
import * as fc from 'fast-check'
import {
  addDays,
  addWorkingDays,
  buildDefaultHolidayCalendar,
  buildHolidayCalendar,
  daysBetween,
  isWorkingDay,
  weekdayOf,
} from '#thai'

const calendar = buildDefaultHolidayCalendar()
const empty = buildHolidayCalendar([], [2026, 2027])
const dayOfTable = fc.integer({min: 0, max: 364 + 250}).map((count) => addDays('2026-01-01', count))

test('weekends and holidays are not working days, but Labour Day is a working day for government offices', (t) => {
  t.false(isWorkingDay('2026-11-21', calendar))
  t.false(isWorkingDay('2026-05-13', calendar))
  t.false(isWorkingDay('2026-12-07', calendar))
  t.true(isWorkingDay('2026-05-01', calendar))
  t.true(isWorkingDay('2026-11-23', calendar))
})

test('the working-day check returns null for a weekday in a year without a holiday table', (t) => {
  t.is(isWorkingDay('2028-01-03', calendar), null)
  t.is(isWorkingDay('2028-01-01', calendar), false)
  t.is(addWorkingDays('2027-12-30', 1, calendar), null)
})

test('adding working days excludes the start date, and skips holidays and weekends', (t) => {
  t.is(addWorkingDays('2026-04-10', 1, calendar), '2026-04-16')
  t.is(addWorkingDays('2026-11-20', 5, calendar), '2026-11-27')
  t.is(addWorkingDays('2026-12-04', 1, calendar), '2026-12-08')
  t.is(addWorkingDays('2026-11-21', 0, calendar), '2026-11-21')
  t.is(addWorkingDays('2026-04-16', -1, calendar), '2026-04-10')
})

test('adding n working days passes exactly n working days and ends on a working day', async (t) => {
  await fc.assert(
    fc.property(dayOfTable, fc.integer({min: 1, max: 60}), (day, count) => {
      const reached = addWorkingDays(day, count, calendar)!
      const passed = Array.from({length: daysBetween(day, reached)}, (_, at) => addDays(day, at + 1))
      t.is(passed.filter((one) => isWorkingDay(one, calendar)).length, count)
      t.true(isWorkingDay(reached, calendar))
    }),
  )
})

test('adding n working days to a working day and then subtracting n returns the original date', async (t) => {
  await fc.assert(
    fc.property(dayOfTable, fc.integer({min: 1, max: 60}), (day, count) => {
      const start = addWorkingDays(day, 1, calendar)!
      const reached = addWorkingDays(start, count, calendar)
      if (reached !== null) t.is(addWorkingDays(reached, -count, calendar), start)
    }),
  )
})

test('without holidays, adding five working days to a weekday gives the same weekday of the next week', async (t) => {
  await fc.assert(
    fc.property(dayOfTable, (day) => {
      if (weekdayOf(day) >= 1 && weekdayOf(day) <= 5) t.is(addWorkingDays(day, 5, empty), addDays(day, 7))
    }),
  )
})
