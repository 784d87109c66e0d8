import {deepEqual} from 'node:assert/strict'
import test from 'ava'
import * as fc from 'fast-check'
import {findFirstSharedFreePeriod} from '#modules/audit/planning/schedule/free-days.ts'
import type {SchedulableWork, SchedulingInput} from '#modules/audit/planning/schedule/proposal/proposal.ts'
import {proposeSchedule} from '#modules/audit/planning/schedule/proposal/proposer.ts'
import {countSpanWorkingDays} from '#modules/audit/planning/schedule/working-time.ts'
import {addDays, buildHolidayCalendar} from '#thai'
import {listScheduleViolations} from '../../../../support/modules/audit/proposal-checker.ts'
import {getPropertyTestRunCount} from '../../../../support/property-runs.ts'

const holidays = ['2027-10-13', '2027-10-25', '2027-12-06', '2027-12-10', '2027-12-31', '2028-01-03']
const calendar = buildHolidayCalendar(
  holidays.map((day) => ({day, name: 'วันหยุด'})),
  [2027, 2028],
)
const people = ['a', 'b', 'c', 'd']
const span = {fromDay: '2027-10-01', toDay: '2028-01-31'}

const day = fc.nat(100).map((days) => addDays(span.fromDay, days))
const officialId = fc.constantFrom(...people)
const period = fc
  .tuple(officialId, day, fc.nat(25))
  .map(([id, fromDay, days]) => ({officialId: id, fromDay, toDay: addDays(fromDay, days)}))
const anyWork = fc.record({
  unplaced: fc.integer({min: -3, max: 70}),
  months: fc.option(fc.subarray([10, 11, 12, 1], {minLength: 1})),
  times: fc.constantFrom(1, 1, 2, 4),
  isOrdered: fc.constantFrom(false, false, true),
  risk: fc.constantFrom(null, 100, 200, 300),
  team: fc.subarray(people),
  tied: fc.subarray(people, {maxLength: 1}),
  bars: fc.array(fc.record({officialId, until: day}), {maxLength: 2}),
  slots: fc.array(fc.tuple(period, fc.constantFrom(1, 1, 0.6)), {maxLength: 2}),
})

const anySituation = fc
  .record({
    works: fc.array(anyWork, {minLength: 1, maxLength: 7}),
    auditors: fc.subarray(people, {minLength: 1}),
    leaves: fc.array(period, {maxLength: 4}),
    from: day,
    isAnew: fc.boolean(),
  })
  .map(({works, from, ...rest}) => ({
    ...rest,
    holidays,
    calendar,
    span: {...span, fromDay: from},
    works: works.map((work, at) => ({
      ...work,
      what: `w${at}`,
      level: work.risk && ({100: 'low', 200: 'medium', 300: 'high'} as const)[work.risk],
      rivals: at === 2 || at === 3 ? [`w${5 - at}`] : [],
      barOf: (id: string, start: string) =>
        work.bars.some((bar) => bar.officialId === id && start <= bar.until) ? {key: 'barred'} : null,
    })),
    slots: works
      .flatMap(({slots}, at) =>
        slots.map(([days, share], nth) => ({
          ...days,
          id: `s${at}.${nth}`,
          what: `w${at}`,
          version: 1,
          personDays: Math.ceil(share * countSpanWorkingDays(days, calendar)),
        })),
      )
      .filter(({personDays}) => personDays > 0),
  }))

test('for any input, the proposed schedule passes an independent checker and is deterministic', async (t) => {
  await fc.assert(
    fc.property(anySituation, (situation) => {
      const proposal = proposeSchedule(situation)
      deepEqual(listScheduleViolations(situation, proposal), [])
      deepEqual(proposeSchedule(situation), proposal)
    }),
    {numRuns: getPropertyTestRunCount(200)},
  )
  t.pass()
})

const work = (what: string, more: Partial<SchedulableWork> = {}): SchedulableWork => ({
  what,
  unplaced: 10,
  months: [10, 11, 12],
  times: 1,
  isOrdered: false,
  risk: 100,
  level: 'low',
  team: ['a'],
  tied: [],
  rivals: [],
  barOf: () => null,
  ...more,
})
const high = {risk: 300, level: 'high'} as const

/** Proposes a schedule and returns each new slot as a string of audit, auditor and start date. */
const starts = (works: SchedulableWork[], more: Partial<SchedulingInput> = {}) =>
  proposeSchedule({
    works,
    auditors: people,
    slots: [],
    leaves: [],
    calendar,
    span,
    isAnew: false,
    ...more,
  }).items.flatMap(({work: {what}, additions}) =>
    additions.map((slot) => `${what} ${slot.officialId} ${slot.fromDay.slice(5)}`),
  )

test('a high-risk audit is scheduled first, and the other audits are spread over the months', (t) => {
  t.deepEqual(starts([work('x'), work('y'), work('z', high)]), ['z a 10-01', 'x a 11-01', 'y a 12-01'])
})

test('an audit that can take place in several months is not scheduled in the only month that another audit can use', (t) => {
  t.deepEqual(starts([work('x', high), work('y', {months: [10], unplaced: 19})]), ['x a 11-01', 'y a 10-01'])
})

test('an audit without a team goes to the least busy auditors, and a team gets another auditor only if it lacks free days', (t) => {
  const who = (works: SchedulableWork[]) => starts(works).map((each) => each.slice(0, 3))
  t.deepEqual(who([work('x', {team: []}), work('y', {team: []})]), ['x a', 'x b', 'y c', 'y d'])
  t.deepEqual(who([work('x', {months: [10], unplaced: 20})]), ['x a', 'x b'])
})

test('an audit that is planned twice a year is scheduled in both of its months', (t) => {
  t.deepEqual(starts([work('x', {months: [10, 12], times: 2})]), ['x a 10-01', 'x a 12-01'])
})

test('a specially ordered audit uses free auditors, or else displaces the audit with the lowest risk', (t) => {
  const slots = people.map((id, at) => ({
    id,
    what: at < 2 ? 'x' : 'y',
    officialId: id,
    fromDay: '2027-10-01',
    toDay: '2027-10-29',
    personDays: 19,
    version: 1,
  }))
  const works = [
    work('x', {...high, unplaced: 0}),
    work('y', {unplaced: 0, team: ['c', 'd']}),
    work('z', {isOrdered: true, team: []}),
  ]
  t.deepEqual(starts(works, {slots, isAnew: true}), ['z c 10-01', 'z d 10-01', 'y c 11-01', 'y d 11-01'])
  t.deepEqual(starts(works, {slots: slots.slice(2), isAnew: true}), ['z a 10-01', 'z b 10-01'])
})

test('the search for a team’s first common free period agrees with a brute-force search', async (t) => {
  const days = Array.from({length: 123}, (_, at) => addDays(span.fromDay, at)).filter((each) =>
    countSpanWorkingDays({fromDay: each, toDay: each}, calendar),
  )
  await fc.assert(
    fc.property(fc.array(period), fc.subarray(people, {minLength: 1}), fc.nat(15), (leaves, team, more) => {
      const tried = days
        .map((fromDay, at) => ({fromDay, toDay: days[at + more]}))
        .find(
          ({fromDay, toDay}) =>
            toDay &&
            !leaves.some((each) => team.includes(each.officialId) && each.fromDay <= toDay && each.toDay >= fromDay),
        )
      deepEqual(findFirstSharedFreePeriod({slots: [], leaves, calendar}, team, more + 1, span), tried ?? null)
    }),
  )
  t.pass()
})
