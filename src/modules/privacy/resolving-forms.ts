// Links from the compliance results of a data subject request or a data breach to the forms that resolve them.
import {can, hasRole} from '#core'
import type {RuleSubject} from '#core/rules'
import {breachById} from './breach/breach.store.ts'
import {
  type BreachStepName,
  type BreachTable,
  breachPath,
  getBreachNoticeCompletionDate,
  isBreachLetterOnTime,
  isNoticeContentUnknown,
  listBlankBreachNoticeParts,
  listPendingBreachNotices,
} from './breach/breach.ts'
import {dataRequestById} from './request/request.store.ts'
import {dataRequestPath, requestSubject} from './request/request.ts'

/**
 * Finds the form in which a user can fix a compliance rule violation on a data subject request. For an unanswered
 * request this is the answer form. For an answered request it is the withdrawal form, because a wrong answer date is
 * corrected by withdrawing the answer and entering it again.
 */
export const findFormToFixDataRequestViolation: RuleSubject['mend'] = async (id, _fact, {deps, caller}) => {
  const request = await dataRequestById(deps.db, id)
  if (!request || request.destroyedOn || request.state === 'withdrawn') return null
  // Nobody answers a request about their own data.
  const isOwn = request.officialId !== null && request.officialId === caller.actor.officialId
  return {
    href: `${dataRequestPath(id)}/${request.answeredOn ? 'withdrawal' : 'answer'}`,
    isAllowed: can(caller.ability, 'answer', requestSubject, request),
    role: isOwn && hasRole(caller.actor, 'privacy-officer') ? 'head-of-office' : 'privacy-officer',
  }
}

function findBreachStep(breach: BreachTable): BreachStepName {
  const pending = listPendingBreachNotices(breach)
  if (isNoticeContentUnknown(breach)) return pending.includes('telling') ? 'telling' : 'facts'
  const [next] = pending
  if (next) return next === 'supplement' && listBlankBreachNoticeParts(breach).length > 0 ? 'facts' : next
  const completedOn = getBreachNoticeCompletionDate(breach)
  return completedOn && isBreachLetterOnTime(breach, completedOn) ? 'mistake' : 'facts'
}

export const findFormToFixDataBreachViolation: RuleSubject['mend'] = async (id, _fact, {deps}) => {
  const breach = await breachById(deps.db, id)
  return breach && !breach.destroyedOn ? `${breachPath(id)}/${findBreachStep(breach)}` : null
}
