import test from 'ava'
import * as fc from 'fast-check'
import type {Facts} from '#core/rules'
import {
  createYearlyDutyDateLookup,
  fiscalYearsBetween,
  groupCompletionsByFiscalYear,
  listDutyIntervals,
  type YearlyDutyCompletion,
} from '#modules/compliance'
import type {IntervalDutyCompletion} from '#modules/compliance/calendar-duty/intervals.ts'
import {addDays, addYears, type Day, daysBetween, fiscalYearOf} from '#thai'

const options = {seed: 2570, numRuns: 500}
const startsOn = '2026-10-01'
const dayWithin = (min: number, max: number) => fc.integer({min, max}).map((days) => addDays(startsOn, days))

const actOn = (days: fc.Arbitrary<Day>): fc.Arbitrary<YearlyDutyCompletion> =>
  fc
    .tuple(days, fc.option(fc.nat(3), {freq: 2}))
    .map(([day, ago]) => ({day, forYear: ago === null ? null : fiscalYearOf(day) - ago}))

type Model<Act> = {
  act(days: fc.Arbitrary<Day>): fc.Arbitrary<Act>
  dayOf(act: Act): Day
  deadlineAfter(day: Day): Day
  occurrences(acts: Act[], recordsBeginOn: Day | null, today: Day): {key: string; facts: Facts}[]
}

function testAllocation<Act>(name: string, {act, dayOf, deadlineAfter, occurrences}: Model<Act>): void {
  const today = addDays(startsOn, 2000)
  const acts = fc.array(act(dayWithin(0, 2000)), {maxLength: 12})
  const recordsBegin = fc.option(dayWithin(0, 2000))

  test(`${name}: performing a recurring duty once fulfils at most one of its occurrences`, async (t) => {
    const property = fc.property(acts, recordsBegin, (all, beginsOn) => {
      const used = occurrences(all, beginsOn, today).flatMap(({facts}) => (facts.doneOn ? [facts.doneOn] : []))
      return used.every(
        (day) => used.filter((each) => each === day).length <= all.filter((each) => dayOf(each) === day).length,
      )
    })
    await t.notThrowsAsync(fc.assert(property, options))
  })

  test(`${name}: performing a recurring duty again later never turns a late or overdue occurrence into an on-time one`, async (t) => {
    let breaches = 0
    const property = fc.property(acts, recordsBegin, act(dayWithin(2000, 2800)), (all, beginsOn, later) => {
      const after = occurrences([...all, later], beginsOn, dayOf(later))
      return occurrences(all, beginsOn, today).every(({key, facts: {countsFrom, doneOn}}) => {
        const dueOn = deadlineAfter(String(countsFrom))
        const isUndecided = doneOn === undefined || (doneOn === null && dueOn < (beginsOn ?? ''))
        if (isUndecided || String(doneOn ?? today) <= dueOn) return true
        breaches++
        const facts = after.find((each) => each.key === key)?.facts
        return facts?.countsFrom === countsFrom && [doneOn, doneOn ?? dayOf(later)].some((day) => day === facts?.doneOn)
      })
    })
    await fc.assert(property, options)
    t.true(breaches > options.numRuns)
  })
}

testAllocation<YearlyDutyCompletion>('fiscal years', {
  act: actOn,
  dayOf: ({day}) => day,
  deadlineAfter: (day) => addYears(day, 1),
  occurrences(acts, recordsBeginOn, today) {
    const years = fiscalYearsBetween(recordsBeginOn ?? startsOn, today)
    const datesOf = createYearlyDutyDateLookup({acts, recordsBeginOn, today}, years)
    return years.map((year) => ({key: String(year), facts: datesOf(year)}))
  },
})

const afterInterval = (day: Day) => addDays(day, 200)

const intervalsOf = (acts: IntervalDutyCompletion[], recordsBeginOn: Day | null, today: Day) =>
  listDutyIntervals({startsOn, acts, recordsBeginOn, today, endedOn: null, deadlineAfter: afterInterval})

const intervalAct = (days: fc.Arbitrary<Day>): fc.Arbitrary<IntervalDutyCompletion> =>
  fc.record({day: days, roundCountsFrom: fc.option(dayWithin(0, 2800), {freq: 2})})

testAllocation<IntervalDutyCompletion>('intervals', {
  act: intervalAct,
  dayOf: ({day}) => day,
  deadlineAfter: afterInterval,
  occurrences: intervalsOf,
})

test('for a duty repeated at intervals, an action recorded for a specific unfulfilled period fulfils only that period', async (t) => {
  const today = addDays(startsOn, 2000)
  const property = fc.property(fc.array(intervalAct(dayWithin(0, 1999)), {maxLength: 6}), (acts) => {
    const before = intervalsOf(acts, null, today)
    return before
      .filter(({act}) => act === null)
      .every(({key, countsFrom}) => {
        const act = {day: today, roundCountsFrom: countsFrom}
        const after = intervalsOf([...acts, act], null, today)
        return before.every((round, index) => after[index]?.act === (round.key === key ? act : round.act))
      })
  })
  await t.notThrowsAsync(fc.assert(property, options))
})

/**
 * Returns the start of the period to which each performance of a recurring duty is allocated. Each input pair holds the
 * day it was performed and the start of the period it was recorded for. All values are days since the duty began.
 */
function answeredStarts(...pairs: [day: number, named: number][]) {
  const acts = pairs.map(([day, named]) => ({day: addDays(startsOn, day), roundCountsFrom: addDays(startsOn, named)}))
  const rounds = intervalsOf(acts, null, addDays(startsOn, 2000))
  return acts.map((act) => daysBetween(startsOn, String(rounds.find((round) => round.act === act)?.countsFrom)))
}

test('when a backdated action shifts a recurring duty’s periods, an on-time action stays on time and a late action moves to the nearest period', (t) => {
  t.deepEqual(answeredStarts([1000, 800], [150, 0]), [950, 0])
  t.deepEqual(answeredStarts([1000, 600], [150, 0]), [550, 0])
})

test('the interval before the records begin stays listed after later intervals, later actions and the end of the duty', (t) => {
  const duty = {
    startsOn,
    recordsBeginOn: addDays(startsOn, 500),
    today: addDays(startsOn, 2000),
    deadlineAfter: afterInterval,
  }
  const firstOf = (acts: IntervalDutyCompletion[], endsAfter: number | null) =>
    listDutyIntervals({...duty, acts, endedOn: endsAfter === null ? null : addDays(startsOn, endsAfter)})[0]
  for (const first of [firstOf([], null), firstOf([{day: addDays(startsOn, 600)}], null), firstOf([], 600)])
    t.like(first, {key: '0', countsFrom: startsOn, act: null})
  t.is(firstOf([], 400), undefined)
})

test('an action recorded for a future period of a recurring duty fulfils the period in progress on the action’s date instead', (t) => {
  t.deepEqual(answeredStarts([500, 800]), [400])
})

test('if an overdue period and the current period of a recurring duty are fulfilled on the same day, each action keeps its stated period', (t) => {
  t.deepEqual(answeredStarts([1000, 200], [1000, 800]), [200, 800])
})

test('an action with no stated year fulfils a yearly duty for the year of its date, and only a second action in that year covers a missed year', (t) => {
  const yearsOf = (...days: Day[]) => [
    ...groupCompletionsByFiscalYear(
      days.map((day) => ({day, forYear: null})),
      [2570, 2571, 2572],
    ).keys(),
  ]
  t.deepEqual(yearsOf('2028-01-10', '2029-01-10'), [2571, 2572])
  t.deepEqual(yearsOf('2029-01-10', '2029-02-10'), [2572, 2570])
})

test('after a yearly duty is skipped, the next deadline runs from the end of the skipped year, unless the duty may have been done before records began', (t) => {
  const countsFrom = (acts: YearlyDutyCompletion[]) =>
    createYearlyDutyDateLookup({acts, recordsBeginOn: '2026-10-16', today: '2027-10-20'}, [2570, 2571])(2571).countsFrom
  t.is(countsFrom([{day: '2026-09-21', forYear: 2569}]), '2027-09-30')
  t.is(countsFrom([]), '2026-10-15')
})
