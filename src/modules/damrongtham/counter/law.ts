// The deadlines and numbers of the law on consumers and permissions, by plain names.

import type {Deps, Reader, Translate} from '#core'
import {type Deadlines, deadlines} from '#modules/compliance'
import type {Task} from '#services/tasks'
import {type Day, endOfTime} from '#thai'

export const counterRules = {
  notices: 'consumer-protection/consumer-told-four-things',
  mediation: 'consumer-protection/mediation-in-90-days',
  referral: 'consumer-protection/unsettled-referred-in-30-days',
  permission: 'public-sector-development/permission-in-time',
  delay: 'public-sector-development/permission-delay-explained',
}

const numbers = {
  evidenceDays: {rule: counterRules.notices, name: 'evidenceDays'},
  mostMeetings: {rule: counterRules.mediation, name: 'mostMeetings'},
}

export type Law = Deadlines<keyof typeof counterRules, keyof typeof numbers>

export const lawOf = (deps: Deps, db: Reader): Promise<Law> => deadlines(deps, db, counterRules, numbers)

/** Something to do; `what` is a message key. */
export type Due = {what: string; dueOn: Day | null}

/** For the partial `callout`. */
export function dueCallout(dues: readonly Due[], today: Day, t: Translate) {
  const dated = dues.flatMap(({what, dueOn}) => (dueOn ? [{what: t(what), day: dueOn}] : []))
  if (dated.length === 0) return null
  const items = dated.map((due) => ({text: t(due.day < today ? 'counter.wasDue' : 'counter.due', due), href: null}))
  return {tone: dated.some(({day}) => day < today) ? 'danger' : 'attention', title: null, text: null, items}
}

const mostTasks = 30

/** The others stand in the lists. */
export const firstTasks = (tasks: readonly Task[]): Task[] =>
  tasks.toSorted((one, other) => (one.dueOn ?? endOfTime).localeCompare(other.dueOn ?? endOfTime)).slice(0, mostTasks)
