import test from 'ava'
import * as fc from 'fast-check'
import {sumCounts} from '#lib'
import {assignAuditsToMonths, type UnscheduledPlanAudit} from '#modules/audit/planning/new-year/spread-months.ts'
import {fiscalMonths} from '#modules/audit/planning/plan/annual-audit-plan.ts'
import {listAuditorFreeDays} from '#modules/audit/planning/schedule/free-days.ts'
import {proposeSchedule} from '#modules/audit/planning/schedule/proposal/proposer.ts'
import {fiscalYearSpan, listFiscalYearMonths} from '#modules/audit/planning/schedule/working-time.ts'
import {addDays, buildHolidayCalendar} from '#thai'

const span = fiscalYearSpan(2571)
const calendar = buildHolidayCalendar([], [2027, 2028])
const openMonths: number[] = [...fiscalMonths]

/**
 * Builds an audit unit with its monthly capacity. `departures` gives, for each auditor, the number of days into the
 * year at which the auditor leaves, or null if the auditor stays.
 */
function unitWith(departures: readonly (number | null)[]) {
  const auditors = departures.map((_, at) => `auditor ${at}`)
  const leaves = departures.flatMap((days, at) =>
    days === null ? [] : {officialId: `auditor ${at}`, fromDay: addDays(span.fromDay, days), toDay: span.toDay},
  )
  const capacity = listFiscalYearMonths(2571).flatMap((month) =>
    auditors.map((officialId) => ({
      officialId,
      month: month.month,
      days: listAuditorFreeDays({slots: [], leaves, calendar}, officialId, month).length,
    })),
  )
  return {auditors, leaves, capacity, openMonths, planned: []}
}

const audit = (id: string, personDays: number, more: Partial<UnscheduledPlanAudit> = {}): UnscheduledPlanAudit => ({
  ...{id, personDays, months: [], barred: [], times: 1, isUrgent: false},
  ...more,
})

/**
 * Generates an audit unit and audits that need at most `share` of its working days. Most of the audits prefer the first
 * quarter.
 */
const anyYear = (share: number) =>
  fc
    .record({
      departures: fc.array(fc.option(fc.nat(364), {freq: 2}), {maxLength: 3}),
      wishes: fc.array(
        fc.record({
          personDays: fc.integer({min: 1, max: 70}),
          months: fc.oneof(fc.subarray([10, 11, 12]), fc.subarray(openMonths, {maxLength: 3})),
          times: fc.constantFrom(1, 1, 1, 1, 2),
          isUrgent: fc.constantFrom(false, false, true),
        }),
        {minLength: 4, maxLength: 20, size: 'max'},
      ),
    })
    .map(({departures, wishes}) => {
      const unit = unitWith([null, ...departures])
      const limit = share * sumCounts(unit.capacity.map(({days}) => days))
      const audits = wishes
        .filter((_, at) => sumCounts(wishes.slice(0, at + 1).map(({personDays}) => personDays)) <= limit)
        .map(({personDays, ...wish}, at) => audit(`audit ${at}`, personDays, wish))
      const chosen = assignAuditsToMonths(unit, [audits])
      return {...unit, audits: audits.map((each) => ({...each, ...chosen.get(each.id)!}))}
    })

test('if the year has room for the audits, no period gets more person-days than it has working days', async (t) => {
  await fc.assert(
    fc.property(anyYear(1), ({audits, capacity}) => {
      t.true(audits.every(({fits, months}) => fits && months.length > 0))
      const periods = openMonths.flatMap((_, first) =>
        openMonths.slice(first).map((_, count) => openMonths.slice(first, first + count + 1)),
      )
      return periods.every((period) => {
        const within = audits.filter(({months}) => months.every((month) => period.includes(month)))
        const available = sumCounts(capacity.map(({month, days}) => (period.includes(month) ? days : 0)))
        return sumCounts(within.map(({personDays}) => personDays)) <= available
      })
    }),
    {seed: 2571, numRuns: 200},
  )
})

test('a plan spread over the months can be fully scheduled if it needs at most two thirds of the working days', async (t) => {
  const unplaced = (await fc.sample(anyYear(2 / 3), {seed: 2571, numRuns: 40})).flatMap(
    ({audits, auditors, leaves}) => {
      const works = audits.map(({id, personDays, months, times}) => ({
        ...{what: id, unplaced: personDays, months, times, isOrdered: false, risk: null, level: null},
        ...{team: auditors, tied: [], rivals: [], barOf: () => null},
      }))
      const {unfit} = proposeSchedule({works, auditors, leaves, calendar, span, slots: [], isAnew: false})
      return unfit.map(({missing}) => missing)
    },
  )
  t.deepEqual(unplaced, [])
})

test('audits are planned in the same months as last year until those months are full, and then in the least busy month', (t) => {
  const audits = ['first', 'second', 'third'].map((id) => audit(id, 30, {months: [11, 12]}))
  const chosen = assignAuditsToMonths(unitWith([null, null]), [audits])
  t.deepEqual(
    audits.map(({id}) => chosen.get(id)?.months),
    [[11, 12], [11, 12], [10]],
  )
})

test('an auditor who has left or is barred from an audit is not counted in the capacity available for that audit', (t) => {
  const monthsOf = (departure: number | null, barred: string[]) =>
    assignAuditsToMonths(unitWith([null, departure]), [[audit('audit', 30, {isUrgent: true, barred})]]).get('audit')
      ?.months
  t.deepEqual(monthsOf(null, []), [10])
  t.deepEqual(monthsOf(0, []), [10, 11])
  t.deepEqual(monthsOf(null, ['auditor 1']), [10, 11])
})

test('an audit that exceeds the year’s capacity is marked as not fitting and is assigned all months', (t) => {
  const chosen = assignAuditsToMonths(unitWith([60]), [[audit('small', 10)], [audit('large', 60)]])
  t.like(chosen.get('small'), {fits: true})
  t.deepEqual(chosen.get('large'), {months: openMonths, fits: false})
})

test('a carried-over audit gets the first month that has room for all of it, and is not split', (t) => {
  const openMonths = [10, 11, 12]
  const capacity = openMonths.map((month) => ({officialId: 'one', month, days: 20}))
  const planned = [10, 11].map((month) => ({personDays: 10, barred: [], months: [month]}))
  const chosen = assignAuditsToMonths({openMonths, capacity, planned}, [[audit('audit', 10, {isUrgent: true})]])
  t.deepEqual(chosen.get('audit')?.months, [12])
})
