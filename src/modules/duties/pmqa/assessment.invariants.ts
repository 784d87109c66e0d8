import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {dutySubject} from '../duty.ts'
import {loadPmqaDates} from './pmqa.store.ts'

export type PmqaDates = Record<'approvedOn' | 'submittedOn' | 'firstSubmittedOn' | 'assessedOn', Day | null>

const requireOrder = (day: Day | null, later: Day | null, field: string[]): Violation[] =>
  day && later && later < day ? [{field, message: {key: 'pmqa.problem.dayEarly', values: {day, later}}}] : []

/** A self-assessment is approved, then submitted, and then assessed, and none of this is in the future. */
export const pmqaDateOrder = defineInvariant({
  name: 'duties.pmqa',
  record: dutySubject,
  table: 'duty',
  correctedBy: 'edit',
  load: loadPmqaDates,
  check: (dates: PmqaDates, today) => [
    ...(['firstSubmittedOn', 'submittedOn', 'assessedOn'] as const)
      .filter((name) => (dates[name] ?? '') > today)
      .map((field) => ({field, message: {key: 'pmqa.problem.dayAhead'}})),
    ...requireOrder(dates.approvedOn, dates.submittedOn, ['submittedOn', 'doneOn']),
    ...requireOrder(dates.submittedOn, dates.assessedOn, ['assessedOn', 'submittedOn']),
  ],
})
