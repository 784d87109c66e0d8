// The long-term audit plan: what is audited in which of three to five fiscal years. The governor decides on each
// edition.
import {type Message, readJson} from '#lib'
import type {LongTermAuditPlanTable} from '../../tables.ts'

export const longTermMatter = 'long-term-audit-plan'

export const longTermPlansPath = '/audit/long-term-plans'
export const longTermPlanPath = (id: string): string => `${longTermPlansPath}/${id}`
export const itemPath = (planId: string, id: string): string => `${longTermPlanPath(planId)}/items/${id}`

export type Span = Pick<LongTermAuditPlanTable, 'fromYear' | 'toYear'>

/** The fiscal years of a plan (Buddhist Era). */
export const yearsOf = ({fromYear, toYear}: Span): number[] =>
  Array.from({length: toYear - fromYear + 1}, (_, at) => fromYear + at)

export const itemYears = ({years}: {years: string}): number[] => readJson<number[]>(years)

type StoredPlan = Span & Pick<LongTermAuditPlanTable, 'id' | 'state'>

/** In force, or waiting for a decision. */
export const isLive = ({state}: Pick<StoredPlan, 'state'>): boolean =>
  state === 'approved' || state === 'proposed' || state === 'draft'

/** The plan in force that an edition beginning in this year replaces. */
export const inForceFrom = <P extends StoredPlan>(plans: readonly P[], fromYear: number): P | undefined =>
  plans.find((plan) => plan.state === 'approved' && plan.fromYear === fromYear)

/** The first current plan that covers some of these years already. */
export const overlappingPlan = <P extends StoredPlan>(
  plans: readonly P[],
  {fromYear, toYear}: Span,
  but: readonly string[],
) => plans.find((plan) => isLive(plan) && !but.includes(plan.id) && plan.fromYear <= toYear && fromYear <= plan.toYear)

type Listed = {what: string; agencyName: string; agencyClosedOn: string | null}

/** Items of agencies that have been closed or merged since. */
export const orphaned = <I extends Listed>(items: readonly I[]): I[] =>
  items.filter(({agencyClosedOn}) => agencyClosedOn !== null)

/** What prevents a draft from being proposed, or null. */
export function whyNotProposed(items: readonly Listed[]): Message | null {
  if (items.length === 0) return {key: 'audit.longTerm.problem.noItems'}
  const orphans = orphaned(items)
  if (orphans.length === 0) return null
  const names = orphans.map(({what, agencyName}) => `${what} (${agencyName})`).join(', ')
  return {key: 'audit.longTerm.problem.closedAgencies', values: {count: orphans.length, names}}
}
