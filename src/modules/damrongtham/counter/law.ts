// The legal deadlines and limits of consumer disputes and permit applications, under short names.

import type {Deps, Reader, Translate} from '#core'
import {loadRuleDeadlines, type RuleDeadlineCalculator} from '#modules/compliance'
import type {Day} from '#thai'

export const serviceCounterRuleIds = {
  notices: 'consumer-protection/consumer-told-four-things',
  mediation: 'consumer-protection/mediation-in-90-days',
  referral: 'consumer-protection/unsettled-referred-in-30-days',
  permission: 'public-sector-development/permission-in-time',
  delay: 'public-sector-development/permission-delay-explained',
}

const numbers = {
  evidenceDays: {rule: serviceCounterRuleIds.notices, name: 'evidenceDays'},
  mostMeetings: {rule: serviceCounterRuleIds.mediation, name: 'mostMeetings'},
}

export type ServiceCounterDeadlines = RuleDeadlineCalculator<keyof typeof serviceCounterRuleIds, keyof typeof numbers>

export const loadServiceCounterDeadlines = (deps: Deps, db: Reader): Promise<ServiceCounterDeadlines> =>
  loadRuleDeadlines(deps, db, serviceCounterRuleIds, numbers)

/** A pending action with its due date. `what` is a message key. */
export type PendingActionWithDueDate = {what: string; dueOn: Day | null}

/** Builds the model of the `callout` partial that lists pending deadlines, or null if no action has a due date. */
export function buildPendingDeadlinesCallout(dues: readonly PendingActionWithDueDate[], today: Day, t: Translate) {
  const dated = dues.flatMap(({what, dueOn}) => (dueOn ? [{what: t(what), day: dueOn}] : []))
  if (dated.length === 0) return null
  const items = dated.map((due) => ({text: t(due.day < today ? 'counter.wasDue' : 'counter.due', due), href: null}))
  return {tone: dated.some(({day}) => day < today) ? 'danger' : 'attention', title: null, text: null, items}
}
