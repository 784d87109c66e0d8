// The fields of an auditor's scores and of the planning basis.
import {z} from 'zod'
import {arabicDigits} from '#thai'
import {field, type Input} from '#web'
import {problemAt, requiredText} from '#web/fields'
import {budgetSources, type FactorKey, factorKeys, type PlanningBasis, scales} from '../plan/planning-basis.ts'

export const byFactor = <T>(make: (key: FactorKey) => T) =>
  Object.fromEntries(factorKeys.map((key) => [key, make(key)])) as Record<FactorKey, T>

/** Builds the fields in which an auditor scores each risk factor, from 1 to the top of the scale. */
export function opinionFields({scale}: Pick<PlanningBasis, 'scale'>) {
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
    ...byFactor((key) =>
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
export type NewOpinion = Input<ReturnType<typeof opinionFields>>

/** A number with at most two decimals, read as hundredths. */
const hundredths = requiredText(6).transform((typed, context) => {
  const text = arabicDigits(typed)
  if (/^\d(\.\d{1,2})?$/.test(text)) return Math.round(Number(text) * 100)
  context.addIssue({code: 'custom', message: 'audit.problem.decimals'})
  return z.NEVER
})

const decimal = (label: string, help: string | null) =>
  field.custom({kind: 'text', width: 'short', max: 4, label, ...(help && {help})}, hundredths)

export const basisFields = {
  fromYear: field.integer(2550, 2650, {label: 'audit.basis.fromYear', help: 'audit.basis.fromYearHelp'}),
  scale: field.radios(scales, 'audit.basis.scales', {label: 'audit.basis.scale'}),
  ...byFactor((key) => decimal(`audit.factor.${key}`, key === factorKeys[0] ? 'audit.basis.weightHelp' : null)),
  highFrom: decimal('audit.basis.highFrom', 'audit.basis.highFromHelp'),
  sources: field.checkboxes(budgetSources, 'audit.source', {
    label: 'audit.basis.sources',
    help: 'audit.basis.sourcesHelp',
    optional: true,
  }),
  reason: field.textarea(2000, {label: 'audit.basis.reason', rows: 3}),
}
export type NewBasis = Input<typeof basisFields>

/** The weights must add up to 100, and the limit for high risk must be on the scale. */
export function checkBasis(input: Partial<NewBasis>) {
  const problems = []
  const weights = factorKeys.map((key) => input[key])
  const sum = weights.reduce<number>((total, weight) => total + (weight ?? 0), 0)
  if (weights.every((weight) => weight !== undefined) && sum !== 100)
    problems.push(problemAt('knowledge', 'audit.problem.weights', {sum: (sum / 100).toFixed(2)}))
  const {highFrom, scale} = input
  if (highFrom !== undefined && scale !== undefined && (highFrom < 100 || highFrom > Number(scale) * 100))
    problems.push(problemAt('highFrom', 'audit.problem.highFrom'))
  return problems
}
