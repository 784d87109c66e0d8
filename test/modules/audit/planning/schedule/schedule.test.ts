import test from 'ava'
import * as fc from 'fast-check'
import {listSlotWarnings, splitSlotPeriod, validateSlot} from '#modules/audit/planning/schedule/slot.ts'
import {
  apportionByWeight,
  countDistinctWorkingDays,
  countSpanDays,
  intersectSpans,
  personDaysByMonth,
} from '#modules/audit/planning/schedule/working-time.ts'
import {addDays, buildDefaultHolidayCalendar, daysBetween} from '#thai'

const calendar = buildDefaultHolidayCalendar()
const start = '2027-10-01'
const day = fc.integer({min: 0, max: 360}).map((count) => addDays(start, count))
const slot = fc.record({
  fromDay: day,
  length: fc.integer({min: 1, max: 60}),
  part: fc.double({min: 0, max: 1, noNaN: true}),
})
const slotOf = ({fromDay, length, part}: {fromDay: string; length: number; part: number}) => ({
  fromDay,
  toDay: addDays(fromDay, length - 1),
  personDays: Math.max(1, Math.round(part * length)),
})

test('distributing a total by weights preserves the total, and gives nothing to a zero weight', async (t) => {
  await fc.assert(
    fc.property(fc.nat(400), fc.array(fc.nat(31), {minLength: 1, maxLength: 14}), (total, weights) => {
      const parts = apportionByWeight(total, weights)
      t.is(
        parts.reduce((sum, each) => sum + each, 0),
        total,
      )
      if (weights.some((each) => each > 0))
        for (const [at, weight] of weights.entries()) if (weight === 0) t.is(parts[at], 0)
    }),
  )
})

test('a slot’s monthly person-days add up to the slot’s total', async (t) => {
  await fc.assert(
    fc.property(slot, (input) => {
      const own = slotOf(input)
      const months = [...personDaysByMonth(own, calendar).values()]
      t.is(
        months.reduce((sum, each) => sum + each, 0),
        own.personDays,
      )
    }),
  )
})

test('working days in overlapping periods are counted once', (t) => {
  const span = {fromDay: '2027-11-01', toDay: '2027-11-05'}
  t.is(countDistinctWorkingDays([span, {fromDay: '2027-11-03', toDay: '2027-11-08'}, span], calendar), 6)
})

test('splitting a slot preserves its dates and person-days, and each part gets at least one person-day and no more than its length', async (t) => {
  await fc.assert(
    fc.property(slot, fc.nat(58), (input, after) => {
      const own = slotOf(input)
      fc.pre(countSpanDays(own) > 1 && own.personDays > 1)
      const onDay = addDays(own.fromDay, 1 + (after % (countSpanDays(own) - 1)))
      const [first, second] = splitSlotPeriod(own, onDay, calendar)
      t.is(first.fromDay, own.fromDay)
      t.is(second.toDay, own.toDay)
      t.is(daysBetween(first.toDay, second.fromDay), 1)
      t.is(first.personDays + second.personDays, own.personDays)
      for (const part of [first, second]) t.true(part.personDays >= 1 && part.personDays <= countSpanDays(part))
    }),
    {numRuns: 500},
  )
})

test('a slot gets an overlap error or warning exactly when it overlaps another slot of the same auditor', async (t) => {
  await fc.assert(
    fc.property(slot, slot, fc.boolean(), (one, other, same) => {
      const there = {...slotOf(other), officialId: 'a', engagementId: same ? 'x' : 'y', title: 'อีกงาน'}
      const placed = {...slotOf(one), officialId: 'a'}
      const around = {
        name: 'ก',
        engagementId: 'x',
        fiscalYear: 2571,
        plannedMonths: null,
        slots: [there],
        leaves: [],
        calendar,
      }
      const told = same
        ? validateSlot(placed, around).some(({message}) => message.key === 'schedule.problem.placedAlready')
        : listSlotWarnings(placed, around).some(({kind}) => kind === 'engagement')
      t.is(told, intersectSpans(placed, there) !== null)
    }),
  )
})
