// The basis of planning: risk factors and their weights, the scale, the limit for high risk, and the money the unit may
// audit.

import {readJson} from '#lib'
import type {PlanningBasisTable} from '../../tables.ts'

/** The default factors, with weights in hundredths. Each office can change them from a fiscal year on. */
export const factorKeys = ['strategy', 'operations', 'finance', 'compliance', 'knowledge'] as const
export type FactorKey = (typeof factorKeys)[number]
export type Factor = {key: FactorKey; weight: number}

/** The source of the money decides whether the unit may audit an item. */
export const budgetSources = ['province', 'cluster', 'interior', 'department', 'advance', 'off-budget'] as const
export type BudgetSource = (typeof budgetSources)[number]

export const scales = ['3', '5'] as const

export type PlanningBasis = {
  scale: 3 | 5
  /** In hundredths of a point on the scale. */
  highFrom: number
  factors: Factor[]
  sources: BudgetSource[]
}

/** Applies until the office sets its own. The money of departments is audited by their own auditors. */
export const shippedBasis: PlanningBasis = {
  scale: 3,
  highFrom: 230,
  factors: [
    {key: 'strategy', weight: 20},
    {key: 'operations', weight: 25},
    {key: 'finance', weight: 15},
    {key: 'compliance', weight: 20},
    {key: 'knowledge', weight: 20},
  ],
  sources: ['province', 'cluster', 'interior', 'advance', 'off-budget'],
}

type Stored = Pick<PlanningBasisTable, 'id' | 'scale' | 'highFrom' | 'factors' | 'sources'>

const basisOf = (row: Stored): PlanningBasis => ({
  scale: row.scale === 5 ? 5 : 3,
  highFrom: row.highFrom,
  factors: readJson<Factor[]>(row.factors),
  sources: readJson<BudgetSource[]>(row.sources),
})

/** The basis of a fiscal year: the latest one that was set for this year or an earlier one. */
export function basisFor(
  rows: readonly (Stored & Pick<PlanningBasisTable, 'unitId' | 'fromYear'>)[],
  unitId: string,
  year: number,
): PlanningBasis {
  const [latest] = rows
    .filter((row) => row.unitId === unitId && row.fromYear <= year)
    .sort((a, b) => b.fromYear - a.fromYear || (a.id < b.id ? 1 : -1))
  return latest ? basisOf(latest) : shippedBasis
}

/**
 * The weighted mean of the scores, in hundredths. Exact, because weights are whole hundredths and scores whole numbers.
 */
export const riskOf = (scores: Record<FactorKey, number>, {factors}: Pick<PlanningBasis, 'factors'>): number =>
  factors.reduce((sum, {key, weight}) => sum + weight * scores[key], 0)

export type RiskLevel = 'high' | 'medium' | 'low'

/** High from the limit of the basis. Below it, the lower half is low and the upper half medium. */
export const levelOf = (risk: number, {highFrom}: Pick<PlanningBasis, 'highFrom'>): RiskLevel =>
  risk >= highFrom ? 'high' : risk >= (100 + highFrom) / 2 ? 'medium' : 'low'

/** Where medium and high risk begin, in hundredths. */
export const boundsOf = ({highFrom}: Pick<PlanningBasis, 'highFrom'>) => ({
  highFrom,
  mediumFrom: Math.ceil((100 + highFrom) / 2),
})
