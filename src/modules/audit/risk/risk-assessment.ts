// Assessing the risk of auditable items: each auditor gives scores with reasons, the head concludes the year's
// assessment, and a proposed plan freezes it.
import {z} from 'zod'
import type {Translate} from '#core'
import {optionalText, requiredText, ticked} from '#web/fields'
import {type FactorKey, factorKeys, type PlanningBasis} from '../plan/planning-basis.ts'
import type {RiskAssessmentTable, RiskOpinionTable} from '../tables.ts'
import {fiscalYear} from '../universe/auditable.ts'

export const riskPath = '/audit/risk'
export const gridPath = `${riskPath}/grid`
export const carryPath = `${riskPath}/carry`

/** The score of each factor, from 1 to the end of the scale. */
export function newOpinion({scale}: Pick<PlanningBasis, 'scale'>) {
  const score = z
    .string('form.choiceRequired')
    .nullish()
    .transform((text, context) => {
      const value = Number(text ?? '')
      if (text && Number.isInteger(value) && value >= 1 && value <= scale) return value
      context.addIssue({code: 'custom', message: text ? 'form.choiceUnknown' : 'form.choiceRequired'})
      return z.NEVER
    })
  const scores = Object.fromEntries(factorKeys.map((key) => [key, score])) as Record<FactorKey, typeof score>
  return z.object({...scores, reason: requiredText(4000), evidence: optionalText(4000)})
}

export type NewOpinion = z.output<ReturnType<typeof newOpinion>>

export const conclusion = z.object({year: fiscalYear(), summary: requiredText(8000)})
export const carrying = z.object({year: fiscalYear(), things: ticked(), reason: requiredText(2000)})
export const reopening = z.object({year: fiscalYear()})

export const scoresOf = ({scores}: RiskOpinionTable) => JSON.parse(scores) as Record<FactorKey, number>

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
export const sayRisk = (risk: number): string => (risk / 100).toFixed(2)
