// Tests which leave in a half-year counts against the salary increase.
import test from 'ava'
import * as fc from 'fast-check'
import {calculateHalfYearLeave, countHalfYearLeave} from '#modules/personnel/leave/half-year.store.ts'
import type {LeaveTable, LeaveTotalTable} from '#modules/personnel/leave/tables.ts'
import {addDays} from '#thai'
import {buildLeaveTotalRow, buildTestLeaveRow, weekdayCalendar} from '../../../support/modules/personnel/leave-rows.ts'

const half = {from: '2026-10-01', to: '2027-03-31'}
const counted = (...leaves: LeaveTable[]) => countHalfYearLeave(leaves, weekdayCalendar, half)

test('only sick and personal leave within the half-year counts against a pay rise, and back-to-back leave is one occasion', (t) => {
  const figures = counted(
    buildTestLeaveRow('study', '2026-09-01', '2026-10-10'),
    buildTestLeaveRow('sick', '2027-03-04', '2027-03-05'),
    buildTestLeaveRow('personal', '2027-03-08', '2027-03-08', {endsAtNoon: 1}),
    buildTestLeaveRow('vacation', '2027-03-15', '2027-03-19'),
    buildTestLeaveRow('sick', '2027-03-31', '2027-04-02'),
  )
  t.deepEqual(figures, {isCountable: true, days: 3.5, times: 2, away: 10})
})

test('leave for a long illness counts against a pay rise only beyond 60 working days in total', (t) => {
  const tenWeeks = buildTestLeaveRow('long-illness', '2026-10-05', '2026-12-11')
  t.is(counted(tenWeeks, buildTestLeaveRow('long-illness', '2027-03-01', '2027-03-12')).days, 0)
  t.is(
    counted(
      tenWeeks,
      buildTestLeaveRow('long-illness', '2027-03-01', '2027-03-15'),
      buildTestLeaveRow('long-illness', '2027-03-22', '2027-03-23'),
    ).days,
    3,
  )
})

test('leave for ordination as a monk counts against a pay rise only from its first unpaid day', (t) => {
  t.is(counted(buildTestLeaveRow('ordination', '2027-03-01', '2027-03-20')).days, 0)
  t.is(counted(buildTestLeaveRow('ordination', '2027-03-01', '2027-03-20', {unpaidFrom: '2027-03-11'})).days, 10)
})

test('maternity leave counts against a pay rise only beyond 90 days per birth, however it is split between two requests', async (t) => {
  const days = (first: number, last: number) =>
    buildTestLeaveRow('maternity', addDays('2026-08-31', first), addDays('2026-08-31', last))
  const earlierBirth = buildTestLeaveRow('maternity', '2025-03-01', '2025-05-29')
  t.deepEqual(
    [90, 91].map((last) => counted(days(1, last)).days),
    [0, 1],
  )
  await fc.assert(
    fc.property(fc.integer({min: 1, max: 119}), (split) => {
      t.like(counted(earlierBirth, days(1, split), days(split + 1, 120)), {days: 30, times: 1})
    }),
    {seed: 2570},
  )
})

test('a half-year without leave forms counts as zero leave only if the agency has declared its records complete', (t) => {
  const figures = (isComplete: boolean) =>
    calculateHalfYearLeave({leaves: [], total: undefined, isComplete}, weekdayCalendar, half)
  t.deepEqual(figures(false), {leaveDays: null, leaveTimes: null, lateTimes: null, unexcusedDays: null, daysAway: 0})
  t.deepEqual(figures(true), {leaveDays: 0, leaveTimes: 0, lateTimes: 0, unexcusedDays: 0, daysAway: 0})
})

test('an agency’s reported leave total may exceed the sum of the recorded requests, but is flagged if it is lower or was reported before them', (t) => {
  const leaves = [buildTestLeaveRow('sick', '2027-03-01', '2027-03-03')]
  const figures = (sent: Partial<LeaveTotalTable>) =>
    calculateHalfYearLeave(
      {leaves, total: buildLeaveTotalRow(half.from, sent), isComplete: false},
      weekdayCalendar,
      half,
    )
  t.like(figures({leaveHalves: 6}), {leaveDays: 3, leaveTimes: 1, contradictions: undefined, laterForms: undefined})
  t.like(figures({leaveHalves: 7}), {leaveDays: 3.5, leaveTimes: null})
  t.like(figures({leaveHalves: 5}), {leaveDays: null, contradictions: [{figure: 'leaveDays', sent: 2.5, recorded: 3}]})
  t.deepEqual(figures({leaveHalves: 8, recordedAt: '0'}).laterForms, [{figure: 'leaveDays', sent: 4, recorded: 3}])
})
