// The deadlines and parameters of the personal data law, and the province that is responsible for complying with it.

import type {Deps, Reader} from '#core'
import {notFound} from '#lib'
import {findRootUnitId, loadRuleDeadlines, requireDueDate} from '#modules/compliance'
import type {Day} from '#thai'
import {isStopProcessingRequestKind} from './request/request.ts'

export const breachNoticeRuleId = 'data-protection/breach-in-72-hours'

export const dataRequestRuleIds = {
  answer: 'data-protection/access-in-30-days',
  stop: 'data-protection/erasure-or-objection-answered',
}

const breachParameters = {
  noticeHours: {rule: breachNoticeRuleId, name: 'noticeHours'},
  lateDays: {rule: breachNoticeRuleId, name: 'days'},
} as const

export const loadBreachTimeLimits = async (deps: Deps, db: Reader) =>
  (await loadRuleDeadlines(deps, db, {}, breachParameters)).number

/** Returns a function that calculates the due date for answering a data subject request. */
export async function loadDataRequestDueDateCalculator(
  deps: Deps,
  db: Reader,
): Promise<(receivedOn: Day, kind?: string) => Day> {
  const {dueOn} = await loadRuleDeadlines(deps, db, dataRequestRuleIds)
  return (receivedOn, kind = 'correct') =>
    requireDueDate(dueOn(isStopProcessingRequestKind(kind) ? 'stop' : 'answer', {receivedOn}))
}

/**
 * Returns the unit ID of this installation's province.
 * @throws Refusal not-found: the installation has no units yet
 */
export async function requireOwnProvinceId(db: Reader): Promise<string> {
  const id = await findRootUnitId(db)
  if (id === null) throw notFound()
  return id
}
