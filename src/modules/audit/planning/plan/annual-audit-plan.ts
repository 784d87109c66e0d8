// The annual audit plan of a fiscal year: its items, its capacity, and the high risks it leaves out. The governor
// decides on each edition.

import type {Translate} from '#core'
import {type Json, readJson} from '#lib'
import {type Day, fiscalYearOf, monthOf} from '#thai'

export const annualPlanApprovalKindName = 'annual-audit-plan'

export const plansPath = '/audit/plans'
export const planPath = (id: string): string => `${plansPath}/${id}`
export const planProgressPath = '/audit/plan-progress'
export const carryOverPath = `${plansPath}/carry-over`
export const planDraftPath = `${plansPath}/draft`

/** Returns the fiscal year being planned: the next year from July to September, and the current year otherwise. */
export const fiscalYearBeingPlanned = (today: Day): number =>
  fiscalYearOf(today) + (monthOf(today) >= 7 && monthOf(today) <= 9 ? 1 : 0)

/** The decision to carry over or drop an unfinished audit, made in the plan of `year` and approved on `day`. */
export type CarryOverOutcome = {outcome: 'carried' | 'dropped'; reason: string; year: number; day: Day}

export const formatCarryOverOutcome = ({outcome, reason, ...values}: CarryOverOutcome, t: Translate): string =>
  [t(`carryOver.fate.${outcome}`, values), reason].filter(Boolean).join(': ')

/** The months in the order of a fiscal year. */
export const fiscalMonths = [10, 11, 12, 1, 2, 3, 4, 5, 6, 7, 8, 9] as const

/**
 * Compares the audit unit's person-days in a year with its plan. `asked` is what the plan's items need. `left` is
 * `available` minus `asked` and `reserve`.
 */
export type PlanCapacity = {available: number; asked: number; reserve: number; left: number}

type CapacitySettings = {
  auditors: number
  leaveDays: number
  trainingDays: number
  otherDays: number
  reserveDays: number
}

/**
 * Compares the available and required person-days. Available days are all auditors' working days less leave, training
 * and other work. Required days are the plan's items plus the reserve.
 */
export function calculatePlanCapacity(
  {auditors, leaveDays, trainingDays, otherDays, reserveDays}: CapacitySettings,
  items: readonly {personDays: number}[],
  workingDays: number,
): PlanCapacity {
  const available = auditors * (workingDays - leaveDays - trainingDays - otherDays)
  const planned = items.reduce((sum, {personDays}) => sum + personDays, 0)
  return {available, asked: planned, reserve: reserveDays, left: available - planned - reserveDays}
}

/** Lists the agencies that a plan item audits, its first agency first. */
export const listPlanItemAgencyIds = (item: {agencyId: string; otherAgencyIds?: Json<string[]> | null}): string[] => [
  item.agencyId,
  ...readJson(item.otherAgencyIds ?? '[]'),
]
