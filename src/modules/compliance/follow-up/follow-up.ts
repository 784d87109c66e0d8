// What people do about a result. None of it changes the outcome, which follows from the records alone.

import {type Ability, type Caller, can, type Module, withEvents} from '#core'
import type {Day} from '#thai'
import {needsAction, recordUnitOf} from '../result.ts'
import {ruleSubjectsOf} from '../rule-subject.ts'
import type {RuleResultTable} from '../tables.ts'
import type {Exception, FollowUp, RecordAndRule, ResultKey} from './tables.ts'

export const followUpSubject = 'ResultFollowUp'
/** What an approval request is about. The events and files of an exception are those of its follow-up. */
export const exceptionSubject = 'ResultException'
/** What a comparison is about, since an exception that waits for it may have no follow-up yet. */
export const resultSubject = 'RuleResult'
export const exceptionMatter = 'rule-exception'
export const exceptionsPath = '/compliance/exceptions'

export const followUps = withEvents('resultFollowUp', {
  subject: followUpSubject,
  event: 'compliance.follow-up',
  own: ['version'],
  unlogged: ['subject', 'subjectId', 'ruleId', 'occurrence', 'fact', 'assigneeId', 'assignedAfter'],
})

export const exceptions = withEvents('resultException', {
  subject: followUpSubject,
  of: 'followUpId',
  event: 'compliance.exception',
  own: ['recordedAt', 'recordedByName'],
  unlogged: ['ruleTitle', 'recordLabel'],
})

export const keyOf = ({subject, subjectId, ruleId, occurrence}: ResultKey): ResultKey => ({
  subject,
  subjectId,
  ruleId,
  occurrence,
})
export const keyText = ({subject, subjectId, ruleId, occurrence}: RecordAndRule & {occurrence?: string}): string =>
  `${subject} ${subjectId} ${ruleId} ${occurrence ?? ''}`.trimEnd()

export const ruleSubjectOf = (modules: readonly Module[], {subject}: RecordAndRule) =>
  ruleSubjectsOf(modules).find((each) => each.subject.name === subject)

/** For a result that the reader may know of: those who keep its record assign it, and those who lead the province. */
export function mayDirect(modules: readonly Module[], ability: Ability, result: ResultKey & {unitId: string | null}) {
  const subject = ruleSubjectOf(modules, result)
  if (!subject) return false
  const record = {id: result.subjectId, unitId: recordUnitOf(result)}
  const mayMend = subject.mayMend?.(ability, record) ?? can(ability, 'correct', subject.record, record)
  return mayMend || can(ability, 'edit', followUpSubject, {keeper: subject.keeper, unitId: record.unitId})
}

export const isAssignee = ({actor}: Pick<Caller, 'actor'>, followUp: FollowUp | undefined): boolean =>
  actor.accountId !== null && followUp?.assigneeId === actor.accountId

type Stage = Pick<RuleResultTable, 'outcome' | 'nextOn' | 'asOf' | 'dueOn'> & {urgency: number | null}

const isFine = (stage: Stage) => !needsAction(stage)

/**
 * The day on which the records showed an assignment as done, given what the result was then and has been since. A duty
 * that comes back is met before and after, and is done when its next day has moved.
 */
export function settledOn(stages: readonly Stage[]): Day | null {
  const settled = stages.find((stage, at) => {
    const before = stages[at - 1]
    return before && isFine(stage) && (!isFine(before) || stage.nextOn === null || stage.nextOn > (before.nextOn ?? ''))
  })
  return settled?.asOf ?? null
}

export const holdsOn = ({state, approvedOn, untilOn, revokedOn}: Exception, day: Day): boolean =>
  state === 'approved' && (approvedOn ?? '') <= day && day <= untilOn && (revokedOn === null || day < revokedOn)

export const isUnderWay = ({state}: Exception): boolean => state === 'proposed' || state === 'returned'

export const takesException = ({outcome}: Pick<Stage, 'outcome'>) => outcome === 'breached' || outcome === 'due'
