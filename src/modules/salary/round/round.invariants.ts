import {defineInvariant} from '#core'
import type {Day} from '#thai'
import {type RoundKey, salaryRoundDates} from './round.ts'

/** A round is screened between the date of its payroll and today, also if the date comes from the appraisal round. */
export const roundDateOrder = defineInvariant({
  name: 'salary.round',
  record: 'SalaryRound',
  table: 'salaryRound',
  correctedBy: 'edit',
  check(round: RoundKey & {screenedOn: Day | null}, today) {
    const {screenedOn} = round
    const day = salaryRoundDates(round).frozenOn
    if (screenedOn && screenedOn > today) return [{field: 'screenedOn', message: {key: 'salaryRound.problem.notYet'}}]
    return screenedOn && screenedOn < day
      ? [{field: 'screenedOn', message: {key: 'salaryRound.problem.screenedTooEarly', values: {day}}}]
      : []
  },
})
