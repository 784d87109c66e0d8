// The long-term audit plan: what is audited in which of three to five fiscal years. The governor decides on each
// edition.
import {type Message, readJson} from '#lib'
import type {LongTermAuditPlanTable} from '../../tables.ts'

export const longTermPlanApprovalKindName = 'long-term-audit-plan'

export const longTermPlansPath = '/audit/long-term-plans'
export const longTermPlanPath = (id: string): string => `${longTermPlansPath}/${id}`
export const longTermItemPath = (planId: string, id: string): string => `${longTermPlanPath(planId)}/items/${id}`

export type FiscalYearRange = Pick<LongTermAuditPlanTable, 'fromYear' | 'toYear'>

/** The fiscal years of a plan (Buddhist Era). */
export const listLongTermPlanYears = ({fromYear, toYear}: FiscalYearRange): number[] =>
  Array.from({length: toYear - fromYear + 1}, (_, at) => fromYear + at)

export const parseLongTermItemYears = ({years}: {years: string}): number[] => readJson<number[]>(years)

export type StoredPlan = FiscalYearRange & Pick<LongTermAuditPlanTable, 'id' | 'state'>

/** Whether a plan is a draft, submitted or in force, as opposed to rejected or superseded. */
export const isLongTermPlanActive = ({state}: Pick<StoredPlan, 'state'>): boolean =>
  state === 'approved' || state === 'proposed' || state === 'draft'

/** Finds the approved plan that starts in `fromYear`. A new edition with that first year replaces it. */
export const findApprovedPlanStartingIn = <P extends StoredPlan>(
  plans: readonly P[],
  fromYear: number,
): P | undefined => plans.find((plan) => plan.state === 'approved' && plan.fromYear === fromYear)

export const buildYearsTakenMessage = ({fromYear, toYear, state}: StoredPlan): Message => ({
  key: 'audit.longTerm.problem.yearsTaken',
  values: {from: fromYear, to: toYear, state},
})

type ItemWithAgency = {what: string; agencyName: string; agencyClosedOn: string | null}

/** Returns the items whose agency has been closed or merged. */
export const filterItemsOfClosedAgencies = <I extends ItemWithAgency>(items: readonly I[]): I[] =>
  items.filter(({agencyClosedOn}) => agencyClosedOn !== null)

/** Returns the reason why a draft long-term plan cannot be submitted, or null if it can. */
export function findLongTermSubmissionProblem(items: readonly ItemWithAgency[]): Message | null {
  if (items.length === 0) return {key: 'audit.longTerm.problem.noItems'}
  const orphans = filterItemsOfClosedAgencies(items)
  if (orphans.length === 0) return null
  const names = orphans.map(({what, agencyName}) => `${what} (${agencyName})`).join(', ')
  return {key: 'audit.longTerm.problem.closedAgencies', values: {count: orphans.length, names}}
}
