import test from 'ava'
import {
  type HrEnteredEligibilityFacts,
  listEnteredAbsencesAboveRecorded,
  meanScore,
  mergeSalaryEligibilityData,
  type SalaryFactsFromPersonnelFile,
} from '#modules/salary/line/line.ts'
import type {SalaryRoundTable} from '#modules/salary/tables.ts'

const round = {
  grades: JSON.stringify([
    {grade: 'excellent', from: 9500},
    {grade: 'good', from: 7500},
  ]),
} as SalaryRoundTable

const standing = (recorded: Partial<SalaryFactsFromPersonnelFile>, answers: HrEnteredEligibilityFacts) =>
  mergeSalaryEligibilityData(
    {recorded: JSON.stringify({score: null, ...recorded}), answers: JSON.stringify(answers)},
    round,
  )

test('the mean of two half-years is rounded down, so that rounding never reaches a higher grade', (t) => {
  t.like(standing({}, {firstScore: 9499, score: 9500}), {score: 9499, grade: 'good', halfYearsScored: 2})
  t.like(standing({}, {firstScore: 9499, score: 9501}), {score: 9500, grade: 'excellent'})
})

test('a score of zero counts in the mean, and a missing score does not', (t) => {
  t.is(meanScore({firstScore: 0, score: 8000}), 4000)
  t.is(meanScore({score: 8000}), 8000)
  t.is(meanScore({}), null)
})

test('a recorded figure takes precedence over a manually entered one, even if the recorded figure is zero', (t) => {
  t.like(standing({score: 8000, leaveDays: 0}, {score: 9900, leaveDays: 5, lateTimes: 2}), {
    score: 8000,
    leaveDays: 0,
    lateTimes: 2,
    leaveTimes: null,
  })
})

test('a manually entered leave or lateness figure is flagged as contradicting the leave records only if it is higher than the recorded figure', (t) => {
  const recorded = {leaveDays: 0, leaveTimes: 3, lateTimes: null} as SalaryFactsFromPersonnelFile
  t.deepEqual(listEnteredAbsencesAboveRecorded(recorded, {leaveDays: 0.5, leaveTimes: 3, lateTimes: 9}), ['leaveDays'])
})
