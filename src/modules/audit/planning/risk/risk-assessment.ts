// The risk assessment of auditable areas. Each auditor gives scores with reasons, the chief audit executive finalises
// the year's assessment, and submitting the annual plan freezes it.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {RiskAssessmentTable, RiskOpinionTable} from '../../tables.ts'
import type {RiskFactorKey} from '../plan/planning-basis.ts'

export const riskPath = '/audit/risk'
export const riskYearPath = (year: number): string => `${riskPath}?year=${year}`
export const riskGridPath = `${riskPath}/grid`
export const riskCarryForwardPath = `${riskPath}/carry`

export const parseRiskScores = ({scores}: RiskOpinionTable) => readJson<Record<RiskFactorKey, number>>(scores)

/**
 * Returns a warning with the number of auditable areas that have no risk score, or null if all are scored. Even a
 * finalised assessment can have unscored areas: older versions of Mukda allowed finalising without all scores, and
 * areas can be added later.
 */
export function formatUnscoredAreasWarning(
  year: Pick<RiskAssessmentTable, 'things' | 'assessed'> | undefined,
  t: Translate,
): string | null {
  const {things = 0, assessed = 0} = year ?? {}
  return assessed < things ? t('risk.notWhole', {count: things - assessed, of: things}) : null
}

/** The mean of several auditors' assessments, rounded half up to hundredths. */
export const meanRiskScore = (risks: readonly number[]): number | null =>
  risks.length === 0 ? null : Math.round(risks.reduce((sum, risk) => sum + risk, 0) / risks.length)

/** Formats a score stored in hundredths, such as 230 as `2.30`. */
export const formatRiskScore = (risk: number): string => (risk / 100).toFixed(2)

/** Whether a risk assessment is finalised and not under correction, so that its scores cannot change. */
export const isRiskAssessmentConcluded = (year: RiskAssessmentTable | undefined): boolean =>
  Boolean(year?.completedOn && !year.correctingSince)
