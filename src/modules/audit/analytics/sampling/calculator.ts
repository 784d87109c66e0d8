// The calculators for sample size and upper error limit, with their form fields and explained results.
import {type Ability, canSome, type Translate} from '#core'
import {forbidden, invalidField, type Problem, sumCounts} from '#lib'
import {type Fields, field, type Input} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {maxSampleItems} from '../../fieldwork/paper/sample.ts'
import {readDecimal, samplingCriteriaFields, samplingPlanFields, validateExpectedError} from './plan.fields.ts'
import {
  calculateStringerBound,
  calculateUpperErrorCount,
  formatUpperBound,
  maxSampleSize,
  sampleSize,
  samplingMeasures,
  upperErrorLimitByDistribution,
} from './statistics.ts'

export const calculatorsPath = '/audit/sampling'

export function assertMayUseCalculators(ability: Ability): void {
  if (!canSome(ability, 'read', 'AuditUnit')) throw forbidden()
}

/** A calculator. Its page shows the `answer` in words, and the API gives the `Figures`. */
export type Calculator<F extends Fields, Figures = object> = {
  fields: F
  check(input: Partial<Input<F>>): Problem[]
  /**
   * Calculates the result and its explanation.
   * @throws Refusal invalid
   */
  calculate(input: Input<F>, t: Translate): {figures: Figures; answer: {title: string; lines: string[]}}
}

const optional = {optional: true, help: true} as const
const method = field.radios(samplingMeasures, 'sampling.measure')
const population = field.integer(1, 1_000_000_000, optional)

const sizeFields = {
  method,
  ...samplingCriteriaFields,
  expected: samplingPlanFields.expected,
  expectedDeviations: field.integer(0, maxSampleSize, optional),
  population,
}

export const sizeCalculator: Calculator<typeof sizeFields, {n: number}> = {
  fields: sizeFields,
  check: validateExpectedError,
  calculate(input, t) {
    const {method, confidence, tolerable, population} = input
    const n = sampleSize(method, {...input, expected: input.expected ?? 0})
    if (n === null) throw invalidField('tolerable', 'sampling.problem.tooMany', {most: maxSampleSize})
    const basis = method === 'monetary' ? 'gamma' : population ? 'hypergeometric' : 'binomial'
    const lines =
      n === population
        ? [t('sampling.size.whole')]
        : [t('sampling.size.means', {confidence, tolerable}), t(`sampling.basis.${basis}`)]
    return {figures: {n}, answer: {title: t('sampling.size.answer', {n}), lines}}
  },
}

const taints = optionalText(12_000)
  .transform((text) => (text?.match(/[^\s,;]+/g) ?? []).map(readDecimal))
  .refine((all) => all.length <= maxSampleItems && all.every((taint) => taint <= 1), {
    message: 'sampling.problem.taints',
    params: {most: maxSampleItems},
  })

const boundFields = {
  method,
  confidence: samplingCriteriaFields.confidence,
  n: field.integer(1, 100_000),
  deviations: field.integer(0, 100_000, optional),
  population,
  taints: field.custom({kind: 'text', ...optional}, taints),
  distribution: field.radios(['binomial', 'poisson'], 'sampling.distribution', {optional: true}),
}

type Bound = {upperPercent: number; projectedPercent: number; upperItems: number | null}

export const boundCalculator: Calculator<typeof boundFields, Bound> = {
  // `deviations` is not labelled optional, because the page shows it only for the method that requires it.
  fields: {...boundFields, deviations: field.custom({kind: 'number', help: true}, boundFields.deviations.schema)},
  check({method, n = Number.NaN, deviations, population, taints = []}) {
    if (method === 'monetary' && deviations && taints.length === 0)
      return [buildFieldError('deviations', 'sampling.problem.needsTaints')]
    if (method === 'monetary') return taints.length > n ? [buildFieldError('taints', 'sampling.problem.aboveSize')] : []
    return [
      ...(deviations === null ? [buildFieldError('deviations', 'form.required')] : []),
      ...(deviations && deviations > n ? [buildFieldError('deviations', 'sampling.problem.aboveSize')] : []),
      ...(population && population < n ? [buildFieldError('population', 'sampling.problem.belowSize')] : []),
    ]
  },
  calculate(input, t) {
    const {projected, upper, items, basis} = calculateUpperLimit(input)
    const values = {
      confidence: input.confidence,
      upper: formatUpperBound(upper),
      projected: (projected * 100).toFixed(2),
    }
    const lines = [
      t(`sampling.bound.${input.method}`, values),
      ...(items === null ? [] : [t('sampling.bound.items', {items})]),
      t('sampling.bound.compare'),
      t(`sampling.basis.${basis}`),
    ]
    const answer = {title: t('sampling.bound.answer', values), lines}
    return {figures: {upperPercent: upper * 100, projectedPercent: projected * 100, upperItems: items}, answer}
  },
}

function calculateUpperLimit({
  method,
  confidence,
  n,
  deviations,
  population,
  taints,
  distribution,
}: Input<typeof boundFields>) {
  if (method === 'monetary') {
    const upper = Math.min(
      1,
      calculateStringerBound(confidence, n, taints, upperErrorLimitByDistribution[distribution ?? 'binomial']),
    )
    return {projected: sumCounts(taints.filter((taint) => taint > 0)) / n, upper, items: null, basis: 'stringer'}
  }
  const k = deviations ?? 0
  if (!population)
    return {
      projected: k / n,
      upper: upperErrorLimitByDistribution.binomial(confidence, n, k),
      items: null,
      basis: 'binomial',
    }
  const items = calculateUpperErrorCount(confidence, n, k, population)
  return {projected: k / n, upper: items / population, items, basis: 'hypergeometric'}
}
