// The numbers of the law on consumers and permissions, by plain names, and what falls due by them.

import type {Deps, Reader, Translate} from '#core'
import {namedNumbers} from '#modules/compliance'
import type {Task} from '#services/tasks'
import {type Day, endOfTime} from '#thai'

const numbers = {
  evidenceDays: {rule: 'consumer-protection/consumer-told-four-things', name: 'evidenceDays'},
  mediationDays: {rule: 'consumer-protection/mediation-in-90-days', name: 'days'},
  mostMeetings: {rule: 'consumer-protection/mediation-in-90-days', name: 'mostMeetings'},
  referralDays: {rule: 'consumer-protection/unsettled-referred-in-30-days', name: 'days'},
  tellDays: {rule: 'public-sector-development/permission-in-time', name: 'days'},
  explainDays: {rule: 'public-sector-development/permission-delay-explained', name: 'days'},
} as const

export type Law = (name: keyof typeof numbers, day: Day) => number

export const lawOf = (deps: Pick<Deps, 'modules'>, db: Reader): Promise<Law> => namedNumbers(deps, db, numbers)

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
