// The planning criteria: risk factors and their weights, the scale, the threshold for high risk, and the budget sources
// that the unit may audit.

import {readJson} from '#lib'
import type {PlanningBasisTable} from '../../tables.ts'

/** The five risk factors. Each office can set their weights, in hundredths, from a fiscal year onwards. */
export const riskFactorKeys = ['strategy', 'operations', 'finance', 'compliance', 'knowledge'] as const
export type RiskFactorKey = (typeof riskFactorKeys)[number]
export type RiskFactor = {key: RiskFactorKey; weight: number}

/**
 * The sources from which an auditable area can be funded. The audit unit may audit only areas funded from certain
 * sources.
 */
export const budgetSources = ['province', 'cluster', 'interior', 'department', 'advance', 'off-budget'] as const
export type BudgetSource = (typeof budgetSources)[number]

export const riskScales = ['3', '5'] as const

export type PlanningBasis = {
  scale: 3 | 5
  /** The score from which a risk counts as high, in hundredths of a point. */
  highFrom: number
  factors: RiskFactor[]
  sources: BudgetSource[]
}

/**
 * The planning criteria used until the office sets its own. Departmental budgets are excluded, because the departments'
 * own auditors audit them.
 */
export const defaultPlanningBasis: PlanningBasis = {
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

const parseBasisRow = (row: Stored): PlanningBasis => ({
  scale: row.scale === 5 ? 5 : 3,
  highFrom: row.highFrom,
  factors: readJson<RiskFactor[]>(row.factors),
  sources: readJson<BudgetSource[]>(row.sources),
})

/**
 * Picks the planning criteria for a fiscal year: the latest set for that year or an earlier one, or else the defaults.
 */
export function pickPlanningBasis(
  rows: readonly (Stored & Pick<PlanningBasisTable, 'unitId' | 'fromYear'>)[],
  unitId: string,
  year: number,
): PlanningBasis {
  const [latest] = rows
    .filter((row) => row.unitId === unitId && row.fromYear <= year)
    .sort((a, b) => b.fromYear - a.fromYear || (a.id < b.id ? 1 : -1))
  return latest ? parseBasisRow(latest) : defaultPlanningBasis
}

/**
 * The weighted mean of the scores, in hundredths. Exact, because weights are whole hundredths and scores whole numbers.
 */
export const calculateRiskScore = (
  scores: Record<RiskFactorKey, number>,
  {factors}: Pick<PlanningBasis, 'factors'>,
): number => factors.reduce((sum, {key, weight}) => sum + weight * scores[key], 0)

export type RiskLevel = 'high' | 'medium' | 'low'

/** Classifies a risk score. It is high from `highFrom`, and the range below is split equally into low and medium. */
export const classifyRiskScore = (risk: number, {highFrom}: Pick<PlanningBasis, 'highFrom'>): RiskLevel =>
  risk >= highFrom ? 'high' : risk >= (100 + highFrom) / 2 ? 'medium' : 'low'

/** Returns the scores from which a risk is medium and high, in hundredths. */
export const riskLevelThresholds = ({highFrom}: Pick<PlanningBasis, 'highFrom'>) => ({
  highFrom,
  mediumFrom: Math.ceil((100 + highFrom) / 2),
})
