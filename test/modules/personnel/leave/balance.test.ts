// Balances of leave in the fiscal year 2570, which runs from 1 October 2026 to 30 September 2027.
import test from 'ava'
import * as fc from 'fast-check'
import {
  calculateLeaveBalance,
  calculateVacationEntitlement,
  countConsecutiveLeaveDays,
  findFirstUnpaidDate,
} from '#modules/personnel/leave/balance.ts'
import type {LeaveLaw} from '#modules/personnel/leave/law.ts'
import type {OfficialLeaveProfile} from '#modules/personnel/leave/person.ts'
import {buildLeaveTotalRow, buildTestLeaveRow, weekdayCalendar} from '../../../support/modules/personnel/leave-rows.ts'

const numbers: Record<string, Record<string, number>> = {
  sixMonths: {months: 6},
  vacation: {days: 10, mostDays: 20, mostDaysLong: 30, longYears: 10},
  employeeVacation: {days: 10, mostDays: 15, carriedAfterYears: 1},
  sick: {sickDays: 60},
  personal: {personalDays: 45, entryYearDays: 15},
  employeePaid: {sickDays: 30, personalDays: 10, maternityDays: 45},
  paternity: {paidWithinDays: 30},
  ordination: {paidDays: 120, paidAfterMonths: 12, employeePaidAfterMonths: 48},
}
const law: LeaveLaw = {
  calendar: weekdayCalendar,
  number: (rule, name) => numbers[rule]![name]!,
  results: () => [],
  mayBeBreached: () => false,
}

const employee = {personnelType: 'พนักงานราชการ'}
const since = (enteredOn: string, more: Partial<OfficialLeaveProfile> = {}): OfficialLeaveProfile => ({
  ...{id: 'official', unitId: 'unit', name: 'สมชาย', personnelType: 'ข้าราชการ', enteredOn, servingSince: enteredOn},
  ...{hasLeft: false, breaks: [], postings: [], leaves: [], totals: [], ...more},
})
const vacationDays = (person: OfficialLeaveProfile) => calculateLeaveBalance(person, 'vacation', 2570, law).days

test('a new official earns vacation for a fiscal year only after completing six months of service before the year’s last day', (t) => {
  t.is(vacationDays(since('2027-03-30')), 10)
  t.is(vacationDays(since('2027-04-01')), 0)
})

test('vacation accumulates to 20 days, to 30 after ten years, and to 15 for a government employee after one year', (t) => {
  const totals = [buildLeaveTotalRow('2026-04-01', {vacationLeftHalves: 50})]
  t.is(vacationDays(since('2016-10-02', {totals})), 20)
  t.is(vacationDays(since('2016-10-01', {totals})), 30)
  t.is(vacationDays(since('2025-10-01', {totals, ...employee})), 15)
  t.is(vacationDays(since('2025-10-02', {totals, ...employee})), 10)
})

test('if the previous year has no leave records, the vacation balance includes only this year’s entitlement and is marked as incomplete', (t) => {
  t.deepEqual(calculateVacationEntitlement(since('2020-01-01'), 2570, law), {fresh: 10, carried: null, min: 0, max: 10})
  t.deepEqual(calculateLeaveBalance(since('2020-01-01'), 'vacation', 2570, law), {
    days: 10,
    used: 0,
    left: 10,
    isWhole: false,
  })
})

test('the vacation carried over is the lower of the agency’s reported balance and the balance from the leave forms', (t) => {
  const leaves = [buildTestLeaveRow('vacation', '2026-06-01', '2026-06-04')]
  const withSent = (days: number) =>
    since('2025-10-01', {leaves, totals: [buildLeaveTotalRow('2026-04-01', {vacationLeftHalves: days * 2})]})
  t.is(vacationDays(withSent(9)), 16)
  t.is(vacationDays(withSent(2.5)), 12.5)
})

test('vacation recorded both on a leave form and in a half-year total is deducted only once', (t) => {
  const leaves = [buildTestLeaveRow('vacation', '2027-03-01', '2027-03-03')]
  const used = (vacationHalves: number) =>
    calculateLeaveBalance(
      since('2020-01-01', {leaves, totals: [buildLeaveTotalRow('2026-10-01', {vacationHalves})]}),
      'vacation',
      2570,
      law,
    ).used
  t.deepEqual([2, 6, 9].map(used), [3, 3, 4.5])
})

test('vacation balances over a whole career match a year-by-year reference calculation', async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.nat(26), {minLength: 12, maxLength: 15}), (halvesByYear) => {
      const totals = halvesByYear.flatMap((vacationHalves, at) => [
        buildLeaveTotalRow(`${2010 + at}-10-01`, {vacationHalves}),
        buildLeaveTotalRow(`${2011 + at}-04-01`, {vacationHalves: 0}),
      ])
      let left = 0
      for (const [yearsServed, halves] of halvesByYear.entries()) {
        const days = Math.min(left + 10, yearsServed < 10 ? 20 : 30)
        left = Math.max(0, days - halves / 2)
        t.deepEqual(calculateLeaveBalance(since('2010-10-01', {totals}), 'vacation', 2554 + yearsServed, law), {
          days,
          used: halves / 2,
          left,
          isWhole: true,
        })
      }
    }),
    {seed: 2570, numRuns: 30},
  )
})

test('sick and long-illness leave within the year use up paid sick days, and leave for an injury on duty does not', (t) => {
  const leaves = [
    buildTestLeaveRow('sick', '2026-09-28', '2026-10-02'),
    buildTestLeaveRow('long-illness', '2027-03-01', '2027-03-12', {endsAtNoon: 1}),
    buildTestLeaveRow('duty-injury', '2027-05-03', '2027-05-07'),
  ]
  t.like(calculateLeaveBalance(since('2020-01-01', {leaves}), 'sick', 2570, law), {used: 11.5, left: 48.5})
  t.is(calculateLeaveBalance(since('2020-01-01', {leaves, ...employee}), 'sick', 2570, law).left, 18.5)
})

test('an official gets fewer paid days of personal leave in the fiscal year in which they join the service', (t) => {
  t.is(calculateLeaveBalance(since('2026-10-01'), 'personal', 2570, law).days, 15)
  t.is(calculateLeaveBalance(since('2026-09-30'), 'personal', 2570, law).days, 45)
})

test('leave of one type on both sides of a weekend counts as consecutive days', (t) => {
  const person = since('2020-01-01', {leaves: [buildTestLeaveRow('sick', '2027-03-04', '2027-03-05')]})
  t.is(countConsecutiveLeaveDays(person, buildTestLeaveRow('sick', '2027-03-08', '2027-03-08'), law), 5)
  t.is(
    countConsecutiveLeaveDays(person, buildTestLeaveRow('sick', '2027-03-08', '2027-03-08', {startsAtNoon: 1}), law),
    0.5,
  )
  t.is(countConsecutiveLeaveDays(person, buildTestLeaveRow('personal', '2027-03-08', '2027-03-08'), law), 1)
})

test('a government employee gets 45 paid days of maternity leave per birth, however many leave forms cover it', (t) => {
  const whole = buildTestLeaveRow('maternity', '2027-03-01', '2027-05-29')
  const leaves = [
    buildTestLeaveRow('maternity', '2025-03-01', '2025-05-29'),
    buildTestLeaveRow('maternity', '2027-03-01', '2027-03-31'),
  ]
  t.is(findFirstUnpaidDate(since('2020-01-01'), whole, law), null)
  t.is(findFirstUnpaidDate(since('2020-01-01', employee), whole, law), '2027-04-15')
  t.is(
    findFirstUnpaidDate(since('2020-01-01', {...employee, leaves}), {...whole, fromDay: '2027-04-01'}, law),
    '2027-04-15',
  )
})

test('paternity leave is paid through the thirtieth day after the birth', (t) => {
  const unpaidFrom = (from: string, to: string) =>
    findFirstUnpaidDate(since('2020-01-01'), buildTestLeaveRow('paternity', from, to, {birthOn: '2027-03-01'}), law)
  t.is(unpaidFrom('2027-03-29', '2027-03-31'), null)
  t.is(unpaidFrom('2027-03-29', '2027-04-01'), '2027-04-01')
  t.is(unpaidFrom('2027-04-05', '2027-04-09'), '2027-04-05')
})

test('leave for ordination as a monk is paid for up to 120 days, only the first time and only after the minimum length of service', (t) => {
  const unpaidFrom = (person: OfficialLeaveProfile) =>
    findFirstUnpaidDate(person, buildTestLeaveRow('ordination', '2027-03-01', '2027-07-31'), law)
  t.is(unpaidFrom(since('2026-03-01')), '2027-06-29')
  t.is(unpaidFrom(since('2026-03-02')), '2027-03-01')
  t.is(unpaidFrom(since('2026-03-01', employee)), '2027-03-01')
  t.is(
    unpaidFrom(since('2020-01-01', {leaves: [buildTestLeaveRow('ordination', '2025-07-01', '2025-07-15')]})),
    '2027-03-01',
  )
})
