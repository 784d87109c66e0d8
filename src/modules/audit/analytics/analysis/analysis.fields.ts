// The parameters that people choose for a test or a sample.
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {readBaht} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import {samplingPlanFields, validateSamplingPlan} from '../sampling/plan.fields.ts'
import {sampleKinds} from './analysis.ts'
import {formatAnalysisName} from './result.ts'

const day = field.asRemovableField(field.date())
const money = field.asRemovableField(field.money({}))
const whole = (min: number, max: number) => field.asRemovableField(field.integer(min, max))

/**
 * The fields for all ledger test parameters. A test's form shows only the parameters for which the test has a default.
 */
export const testParameterFields = {
  from: day,
  to: day,
  asOf: day,
  limit: money,
  least: money,
  unit: money,
  days: whole(0, 3650),
  percent: whole(1, 50),
  share: whole(1, 100),
  times: whole(2, 1000),
  longest: whole(1, 1_000_000),
  perPair: field.integer(1, 500, {optional: true}),
}

export const validateTestParameters = ({
  from,
  to,
  least,
  limit,
}: Partial<Input<typeof testParameterFields>>): Problem[] => [
  ...(from && to && to < from ? [buildFieldError('to', 'setting.problem.endsBeforeBegin')] : []),
  ...(least && limit && least > limit ? [buildFieldError('least', 'analysis.problem.leastAboveLimit')] : []),
]

const kindOptions = (t: Translate) =>
  sampleKinds.map((value) => ({value, label: formatAnalysisName(value, t), help: t(`analysis.kind.${value}.means`)}))

export const sampleFields = {
  kind: field.radios(sampleKinds, 'analysis.kind', {label: 'paper.sample.methodLabel', options: kindOptions}),
  ...samplingPlanFields,
  side: field.select(['positive', 'negative', 'all'], 'sampling.side', {
    label: 'sampling.field.side',
    help: 'sampling.help.side',
    blank: 'sampling.side.usual',
    optional: true,
  }),
  bounds: field.textarea(400, {
    label: 'analysis.samples.bounds',
    help: 'analysis.samples.boundsHelp',
    optional: true,
    rows: 3,
  }),
  seed: field.text(60, {label: 'paper.sample.seed', help: 'paper.sample.seedHelp', optional: true, width: 'medium'}),
}
export type SampleInput = Input<typeof sampleFields>

const maxBounds = 9

/**
 * Parses stratum boundaries, one amount per line, and sorts them in ascending order. Returns null if a line is not an
 * amount, or if there are none or too many.
 */
export function parseStratumBounds(text: string | null): number[] | null {
  const amounts = (text ?? '').split('\n').map((line) => readBaht(line))
  const bounds = [...new Set(amounts.flatMap((each) => (each.ok ? (each.satang ?? []) : [])))].sort((a, b) => a - b)
  return amounts.every(({ok}) => ok) && bounds.length > 0 && bounds.length <= maxBounds ? bounds : null
}

/** Validates the sample form. `count` is the number of rows in the ledger. */
export const validateLedgerSample = (
  {kind, bounds = null, ...plan}: Partial<SampleInput>,
  count: number,
): Problem[] => [
  ...validateSamplingPlan(plan),
  ...((plan.size ?? 0) > count ? [buildFieldError('size', 'paper.problem.sampleTooLarge', {count})] : []),
  ...(kind === 'strata' && !parseStratumBounds(bounds)
    ? [buildFieldError('bounds', 'analysis.problem.bounds', {most: maxBounds})]
    : []),
]
