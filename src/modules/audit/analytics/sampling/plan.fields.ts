// The fields for confidence level, tolerable error and expected error, shared by the calculator and both sampling
// forms.
import {z} from 'zod'
import {invalidField, type Problem} from '#lib'
import {arabicDigits} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {maxSampleItems} from '../../fieldwork/paper/sample.ts'
import {type SamplingMeasure, type SamplingPlan, sampleSize} from './statistics.ts'

/** Parses a decimal number in Thai or Arabic digits. Returns NaN for any other text. */
export function readDecimal(text: string): number {
  const digits = arabicDigits(text)
  return /^-?(\d+(\.\d+)?|\.\d+)(e-\d+)?$/.test(digits) ? Number(digits) : Number.NaN
}

const labels = (name: string) => ({label: `sampling.field.${name}`, help: `sampling.help.${name}`})

const percent = (name: string, min: number, max: number) =>
  field.custom(
    {kind: 'number', ...labels(name), optional: true},
    z
      .preprocess((value) => (typeof value === 'number' ? String(value) : value), optionalText(30))
      .transform((text) => (text === null ? null : Math.round(readDecimal(text.replace(/ ?%$/, '')) * 1e6) / 1e6))
      .refine((value) => value === null || (value >= min && value <= max), {
        message: 'sampling.problem.percent',
        params: {min, max},
      }),
  )

const required = ({widget, schema}: ReturnType<typeof percent>) =>
  field.custom({...widget, optional: false}, schema.pipe(z.number('form.required')))

export const samplingPlanFields = {
  confidence: percent('confidence', 50, 99.99),
  tolerable: percent('tolerable', 0.01, 99),
  expected: percent('expected', 0, 99),
  size: field.integer(1, maxSampleItems, {label: 'paper.sample.size', help: 'sampling.help.size', optional: true}),
}
type PlanInput = Input<typeof samplingPlanFields>

export const samplingCriteriaFields = {
  confidence: required(samplingPlanFields.confidence),
  tolerable: required(samplingPlanFields.tolerable),
}

/** The default values of the sampling forms, in per cent. No regulation prescribes them. */
export const defaultSamplingPlan: SamplingPlan = {confidence: 95, tolerable: 5, expected: 0}

export const validateExpectedError = ({tolerable, expected}: Partial<PlanInput>): Problem[] =>
  tolerable && expected && expected >= tolerable ? [buildFieldError('expected', 'sampling.problem.expected')] : []

export const validateSamplingPlan = (input: Partial<PlanInput>): Problem[] => [
  ...validateExpectedError(input),
  ...(input.size === null && (input.confidence === null || input.tolerable === null)
    ? [buildFieldError('size', 'sampling.problem.sizeOrPlan')]
    : []),
]

export const toSamplingPlan = ({confidence, tolerable, expected}: PlanInput): SamplingPlan | undefined =>
  confidence && tolerable ? {confidence, tolerable, expected: expected ?? 0} : undefined

/**
 * Calculates the sample size that a sampling plan requires.
 * @throws Refusal invalid at `tolerable` if the size exceeds the maximum
 */
export function calculatePlannedSampleSize(
  measure: SamplingMeasure,
  plan: SamplingPlan | undefined,
  population: number,
): number {
  const size = plan ? sampleSize(measure, {...plan, population}) : null
  if (size === null || size > maxSampleItems)
    throw invalidField('tolerable', 'sampling.problem.tooMany', {most: maxSampleItems})
  return size
}
