// Assessing the risk of auditable items: each auditor gives scores with reasons, the head concludes the year's
// assessment, and a proposed plan freezes it.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {RiskAssessmentTable, RiskOpinionTable} from '../../tables.ts'
import type {FactorKey} from '../plan/planning-basis.ts'

export const riskPath = '/audit/risk'
export const riskOfYear = (year: number): string => `${riskPath}?year=${year}`
export const gridPath = `${riskPath}/grid`
export const carryPath = `${riskPath}/carry`

export const scoresOf = ({scores}: RiskOpinionTable) => readJson<Record<FactorKey, number>>(scores)

/**
 * Says how many things have no score; null if all have one. Earlier versions concluded such assessments, and a thing
 * may be added after the conclusion.
 */
export function notWhole(
  year: Pick<RiskAssessmentTable, 'things' | 'assessed'> | undefined,
  t: Translate,
): string | null {
  const {things = 0, assessed = 0} = year ?? {}
  return assessed < things ? t('risk.notWhole', {count: things - assessed, of: things}) : null
}

/** The mean of several auditors' assessments, rounded half up to hundredths. */
export const meanRisk = (risks: readonly number[]): number | null =>
  risks.length === 0 ? null : Math.round(risks.reduce((sum, risk) => sum + risk, 0) / risks.length)

/** Hundredths as people write them: `2.30`. */
export const formatRisk = (risk: number): string => (risk / 100).toFixed(2)

/** Whether its conclusion keeps the scores from changing. */
export const isConcluded = (year: RiskAssessmentTable | undefined): boolean =>
  Boolean(year?.completedOn && !year.correctingSince)
