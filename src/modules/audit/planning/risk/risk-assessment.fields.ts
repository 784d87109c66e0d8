// The form fields for scoring risk factors, and for the planning basis (the settings of audit planning, such as the
// scoring scale).
import {z} from 'zod'
import {arabicDigits} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, requiredText} from '#web/fields'
import {
  budgetSources,
  type PlanningBasis,
  type RiskFactorKey,
  riskFactorKeys,
  riskScales,
} from '../plan/planning-basis.ts'

export const mapRiskFactors = <T>(make: (key: RiskFactorKey) => T) =>
  Object.fromEntries(riskFactorKeys.map((key) => [key, make(key)])) as Record<RiskFactorKey, T>

/** Builds the fields in which an auditor scores each risk factor, from 1 to the top of the scale. */
export function riskScoreFields({scale}: Pick<PlanningBasis, 'scale'>) {
  const score = z
    .string('form.choiceRequired')
    .nullish()
    .transform((text, context) => {
      const value = Number(text ?? '')
      if (text && Number.isInteger(value) && value >= 1 && value <= scale) return value
      context.addIssue({code: 'custom', message: text ? 'form.choiceUnknown' : 'form.choiceRequired'})
      return z.NEVER
    })
  return {
    ...mapRiskFactors((key) =>
      field.custom({kind: 'radios', label: `audit.factor.${key}`, help: `audit.factorHelp.${key}`}, score),
    ),
    reason: field.textarea(4000, {label: 'audit.risk.reason', help: 'audit.risk.reasonHelp'}),
    evidence: field.textarea(4000, {
      label: 'audit.risk.evidence',
      help: 'audit.risk.evidenceHelp',
      optional: true,
      rows: 2,
    }),
  }
}
export type RiskScoresInput = Input<ReturnType<typeof riskScoreFields>>

/** A number with at most two decimals, read as hundredths. */
const hundredths = requiredText(6).transform((typed, context) => {
  const text = arabicDigits(typed)
  if (/^\d(\.\d{1,2})?$/.test(text)) return Math.round(Number(text) * 100)
  context.addIssue({code: 'custom', message: 'audit.problem.decimals'})
  return z.NEVER
})

const decimal = (label: string, help: string | null) =>
  field.custom({kind: 'text', width: 'short', max: 4, label, ...(help && {help})}, hundredths)

export const planningBasisFields = {
  fromYear: field.integer(2550, 2650, {label: 'audit.basis.fromYear', help: 'audit.basis.fromYearHelp'}),
  scale: field.radios(riskScales, 'audit.basis.scales', {label: 'audit.basis.scale'}),
  ...mapRiskFactors((key) =>
    decimal(`audit.factor.${key}`, key === riskFactorKeys[0] ? 'audit.basis.weightHelp' : null),
  ),
  highFrom: decimal('audit.basis.highFrom', 'audit.basis.highFromHelp'),
  sources: field.checkboxes(budgetSources, 'audit.source', {
    label: 'audit.basis.sources',
    help: 'audit.basis.sourcesHelp',
    optional: true,
  }),
  reason: field.textarea(2000, {label: 'audit.basis.reason', rows: 3}),
}
export type PlanningBasisInput = Input<typeof planningBasisFields>

/** The weights must add up to 100, and the limit for high risk must be on the scale. */
export function validatePlanningBasis(input: Partial<PlanningBasisInput>) {
  const problems = []
  const weights = riskFactorKeys.map((key) => input[key])
  const sum = weights.reduce<number>((total, weight) => total + (weight ?? 0), 0)
  if (weights.every((weight) => weight !== undefined) && sum !== 100)
    problems.push(buildFieldError('knowledge', 'audit.problem.weights', {sum: (sum / 100).toFixed(2)}))
  const {highFrom, scale} = input
  if (highFrom !== undefined && scale !== undefined && (highFrom < 100 || highFrom > Number(scale) * 100))
    problems.push(buildFieldError('highFrom', 'audit.problem.highFrom'))
  return problems
}
