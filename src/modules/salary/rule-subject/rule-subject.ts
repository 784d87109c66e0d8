// Results are judged from their draft order on. While a round is tried out, its own page says what is wrong.
import {can} from '#core'
import type {RuleSubject, Subject} from '#core/rules'
import {lazy} from '#lib'
import {employees, linePath, officials, roundPath} from '../round/round.ts'
import {employeeRise, payRise, payRiseRound} from './subjects.ts'

const read = () => import('./rule-subject.store.ts')

const ofLines = (subject: Subject, staffKind: string): RuleSubject => ({
  subject,
  record: 'SalaryLine',
  keeper: 'hr-head',
  facts: async (deps, which) => (await read()).lineRecords(deps, staffKind, which),
  mend: linePath,
  mayMend: (ability, record) => can(ability, 'edit', 'SalaryLine', record),
  touchedBy: {hears: ['SalaryRound', 'SalaryTable'], ids: lazy(async () => (await read()).linesTouched)},
})

export const ruleSubjects: RuleSubject[] = [
  ofLines(payRise, officials),
  ofLines(employeeRise, employees),
  {
    subject: payRiseRound,
    record: 'SalaryRound',
    keeper: 'hr-head',
    facts: async (deps, which) => (await read()).roundRecords(deps, which),
    mend: roundPath,
    mayMend: (ability, record) => can(ability, 'edit', 'SalaryRound', record),
    touchedBy: {hears: ['SalaryRound', 'AppraisalRound'], ids: lazy(async () => (await read()).roundsTouched)},
  },
]
