// The follow-up of a compliance result: assignment, explanation and exceptions. None of these changes the outcome,
// which depends only on the records and on the answer in `before-records.actions.ts`.

import {type Ability, type Caller, can, type Module, withEvents} from '#core'
import type {Day} from '#thai'
import {resultNeedsAction, resultRecordUnitId} from '../result.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import type {RuleResultTable} from '../tables.ts'
import type {RecordRuleKey, ResultExceptionTable, ResultFollowUpTable, ResultKey} from './tables.ts'

export const followUpSubject = 'ResultFollowUp'
/**
 * The record type that an approval request uses for an exception to a compliance rule. The exception's audit events and
 * files are stored under `followUpSubject` instead.
 */
export const exceptionSubject = 'ResultException'
/**
 * The record type of a compliance result. When an exception signed on paper awaits verification by a second user, that
 * verification is attached to the result. It cannot be attached to the follow-up record, which may not exist yet.
 */
export const resultSubject = 'RuleResult'
export const ruleExceptionApprovalKindName = 'rule-exception'
export const exceptionsPath = '/compliance/exceptions'

export const resultFollowUps = withEvents('resultFollowUp', {
  subject: followUpSubject,
  event: 'compliance.follow-up',
  own: ['version'],
  unlogged: ['subject', 'subjectId', 'ruleId', 'occurrence', 'fact', 'assigneeId', 'assignedAfter', 'answeredDueOn'],
})

export const resultExceptions = withEvents('resultException', {
  subject: followUpSubject,
  of: 'followUpId',
  event: 'compliance.exception',
  own: ['recordedAt', 'recordedByName'],
  unlogged: ['ruleTitle', 'recordLabel'],
})

export const pickResultKey = ({subject, subjectId, ruleId, occurrence}: ResultKey): ResultKey => ({
  subject,
  subjectId,
  ruleId,
  occurrence,
})

export {formatResultKey} from '#core/rules'

export const findResultRuleSubject = (modules: readonly Module[], {subject}: RecordRuleKey) =>
  listRuleSubjects(modules).find((each) => each.subject.name === subject)

/**
 * Whether the user may assign and manage a result's follow-up. Those responsible for the record and the province's
 * leaders may. The caller must check that the user may see the result.
 */
export function canManageFollowUp(
  modules: readonly Module[],
  ability: Ability,
  result: ResultKey & {unitId: string | null},
) {
  const subject = findResultRuleSubject(modules, result)
  if (!subject) return false
  const record = {id: result.subjectId, unitId: resultRecordUnitId(result)}
  const mayMend = subject.mayMend?.(ability, record) ?? can(ability, 'correct', subject.record, record)
  return mayMend || can(ability, 'edit', followUpSubject, {keeper: subject.keeper, unitId: record.unitId})
}

export const isAssignee = ({actor}: Pick<Caller, 'actor'>, followUp: ResultFollowUpTable | undefined): boolean =>
  actor.accountId !== null && followUp?.assigneeId === actor.accountId

type ResultState = Pick<RuleResultTable, 'outcome' | 'nextOn' | 'asOf' | 'dueOn'> & {urgency: number | null}

const needsNoAction = (stage: ResultState) => !resultNeedsAction(stage)

/**
 * Returns the date on which the work assigned for a compliance result was completed, given the result's states since
 * the assignment. This is normally when the result stops needing action. A recurring duty may be compliant both before
 * and after the work, and is then complete when its next due date moves forward.
 */
export function findAssignmentCompletionDate(stages: readonly ResultState[]): Day | null {
  const settled = stages.find((stage, at) => {
    const before = stages[at - 1]
    return (
      before &&
      needsNoAction(stage) &&
      (!needsNoAction(before) || stage.nextOn === null || stage.nextOn > (before.nextOn ?? ''))
    )
  })
  return settled?.asOf ?? null
}

export const isExceptionInForce = ({state, approvedOn, untilOn, revokedOn}: ResultExceptionTable, day: Day): boolean =>
  state === 'approved' && (approvedOn ?? '') <= day && day <= untilOn && (revokedOn === null || day < revokedOn)

/** Whether the assignee still has work to do. An exception suspends the assignment. */
export const isAssignmentPending = (
  {
    correctedOn,
    settledOn,
    exceptions,
  }: {correctedOn: Day | null; settledOn: Day | null; exceptions: ResultExceptionTable[]},
  today: Day,
): boolean => !correctedOn && !settledOn && !exceptions.some((it) => isExceptionInForce(it, today))

export const isExceptionPending = ({state}: ResultExceptionTable): boolean =>
  state === 'proposed' || state === 'returned'

export const canHaveException = ({outcome}: Pick<ResultState, 'outcome'>) => outcome === 'breached' || outcome === 'due'
