import test from 'ava'
import * as fc from 'fast-check'
import {calculateRemainingWorkPeriod, distributeDueDatesEvenly} from '#modules/audit/fieldwork/programme/due-days.ts'
import {addDays, buildHolidayCalendar, isWorkingDay} from '#thai'

const songkran = ['2027-04-13', '2027-04-14', '2027-04-15'].map((day) => ({day, name: 'วันสงกรานต์'}))
const calendar = buildHolidayCalendar(songkran, [2027])
const day = fc.integer({min: 0, max: 330}).map((count) => addDays('2027-03-01', count))
const span = fc
  .tuple(day, fc.integer({min: 0, max: 30}))
  .map(([fromDay, length]) => ({fromDay, toDay: addDays(fromDay, length)}))

test('copied procedures get due dates on the remaining working days of the audit period, in their original order', async (t) => {
  const timing = fc.record({
    slots: fc.array(span, {maxLength: 3}),
    months: fc.array(span, {maxLength: 2}),
    personDays: fc.integer({min: 0, max: 60}),
    auditors: fc.integer({min: 0, max: 3}),
  })
  await fc.assert(
    fc.property(timing, day, fc.array(fc.option(day), {minLength: 1, maxLength: 12}), (known, today, before) => {
      const period = calculateRemainingWorkPeriod(known, today, calendar)
      const days = distributeDueDatesEvenly(before, period).map((due) => due ?? '')
      const {basis} = period
      for (const [at, due] of days.entries()) {
        t.true(due >= today && isWorkingDay(due, calendar) !== false, due)
        if (basis !== 'person-days') t.true(known[basis].some(({fromDay, toDay}) => fromDay <= due && due <= toDay))
        const was = before[at]
        t.true(before.every((other, its) => !was || !other || other > was || (days[its] ?? '') <= due))
      }
      t.is(days.toSorted().at(-1), period.days.at(-1))
    }),
    {numRuns: 150, seed: 1},
  )
})

test('an audit’s remaining work period is taken from its scheduled dates, falling back to its months in the annual plan and then to its budgeted person-days', (t) => {
  const timing = {
    slots: [{fromDay: '2027-04-09', toDay: '2027-04-18'}],
    months: [{fromDay: '2027-04-01', toDay: '2027-04-30'}],
    personDays: 5,
    auditors: 2,
  }
  const on = (today: string) => calculateRemainingWorkPeriod(timing, today, calendar)
  t.deepEqual(on('2027-01-15'), {basis: 'slots', days: ['2027-04-09', '2027-04-12', '2027-04-16']})
  t.deepEqual(on('2027-04-17').basis, 'months')
  t.deepEqual(on('2027-04-29'), {basis: 'months', days: ['2027-04-29', '2027-04-30']})
  t.deepEqual(on('2027-05-01'), {basis: 'person-days', days: ['2027-05-03', '2027-05-04', '2027-05-05']})
})
