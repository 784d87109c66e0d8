import {defineInvariant, listStepsOutOfOrder, type Violation} from '#core'
import type {Day} from '#thai'

/** A date is undefined if a form could not read it. */
export type LetterDates = {[Field in 'datedOn' | 'dueOn' | 'answeredOn']?: Day | null | undefined}

const isAfter = (day?: Day | null, other?: Day | null): boolean => Boolean(day && other && day > other)

const violationIf = (isViolated: boolean, field: string, key: string): Violation[] =>
  isViolated ? [{field, message: {key}}] : []

/** A letter of the Civil Service Commission is due and answered after its date, and is not dated or answered ahead. */
export const commissionLetterDateOrder = defineInvariant({
  name: 'personnel.commissionLetter',
  record: 'CommissionLetter',
  table: 'commissionLetter',
  correctedBy: 'edit',
  check: ({datedOn, dueOn, answeredOn}: LetterDates, today) => [
    ...violationIf(isAfter(datedOn, today), 'datedOn', 'commissionLetter.problem.notYet'),
    ...violationIf(isAfter(answeredOn, today), 'answeredOn', 'commissionLetter.problem.notYet'),
    ...violationIf(isAfter(datedOn, dueOn), 'dueOn', 'commissionLetter.problem.beforeLetter'),
    ...listStepsOutOfOrder(
      {day: datedOn, label: 'commissionLetter.field.datedOn', fields: ['datedOn']},
      {day: answeredOn, label: 'commissionLetter.field.answeredOn', fields: ['answeredOn']},
    ),
  ],
})
