// Describes the results of a sample test sheet, in texts shared by its page, the working paper and findings.
import type {Translate} from '#core'
import {extrapolateSampleFailures, type SampleEvaluation} from './evaluation.ts'
import {formatUpperBound} from './statistics.ts'
import {
  calculateItemError,
  type DrawnSample,
  getItemBookValue,
  getSampleItemResult,
  hasFailedCheck,
  isItemExamined,
  type SampleExamination,
  type TickSheetItem,
} from './tick-sheet.ts'

export const formatExaminationProgress = ({sample: {items}, sheet}: SampleExamination, t: Translate): string =>
  t('sampling.progress', {done: items.filter((item) => isItemExamined(sheet, item)).length, all: items.length})

export const listSampleItemDetails = ({headings}: DrawnSample, {cells}: TickSheetItem) =>
  cells.flatMap((value, at) => (value ? {label: headings[at] ?? '', value} : []))

export const formatSampleItem = (sample: DrawnSample, item: TickSheetItem): string =>
  listSampleItemDetails(sample, item)
    .map(({label, value}) => `${label} ${value}`)
    .join(' · ')

/** Describes a sampled item's exceptions: failed checks, a difference in amount, and the auditor's note. */
export function describeItemExceptions({sheet}: SampleExamination, item: TickSheetItem, t: Translate): string {
  const {marks, audited, note} = getSampleItemResult(sheet, item)
  return [
    ...sheet.checks.filter((_, at) => marks[at] === 'fail').map((check) => t('sampling.text.failed', {check})),
    ...(calculateItemError(sheet, item)
      ? [t('sampling.text.amounts', {book: getItemBookValue(sheet, item) ?? 0, audited: audited ?? 0})]
      : []),
    ...(note ? [`(${note})`] : []),
  ].join(' ')
}

/**
 * Returns one summary line for each check that the auditor applied to the sampled items, with its passes and failures.
 * If the sample is random and every item was checked, the line also gives the statistical upper limit of the error
 * rate.
 */
export function describeSampleChecks(examination: SampleExamination, t: Translate): string[] {
  const {sample, sheet} = examination
  return sheet.checks.map((check, at) => {
    const count = (mark: string | null) =>
      sample.items.filter((item) => getSampleItemResult(sheet, item).marks[at] === mark).length
    const n = count('pass') + count('fail')
    const bound =
      sample.kind === 'random' && n > 0 && count(null) === 0 && extrapolateSampleFailures(examination, n, count('fail'))
    const counts = ['pass', 'fail', 'na', null]
      .filter((mark) => count(mark) > 0)
      .map((mark) => `${t(`sampling.mark.${mark ?? 'open'}`)} ${count(mark)}`)
    const upper = bound ? ` ${t('sampling.text.checkBound', {upper: formatUpperBound(bound.upper / bound.total)})}` : ''
    return `${t('sampling.check', {number: at + 1})} ${check}: ${counts.join(' · ')}${upper}`
  })
}

/** Returns the placeholder values for messages about a sample's evaluation. */
export const buildSampleEvaluationMessageValues = (
  {sample, sheet}: SampleExamination,
  {total, found, projected, upper}: SampleEvaluation,
) => ({
  n: sample.items.length,
  confidence: sheet.confidence,
  total: Math.round(total),
  found,
  projected: Math.round(projected),
  upper: Math.ceil(upper ?? 0),
  tolerable: Math.floor((total * sheet.tolerable) / 100 + 1e-9),
  projectedPercent: ((projected / total) * 100).toFixed(2),
  upperPercent: formatUpperBound((upper ?? 0) / total),
  tolerablePercent: sheet.tolerable,
})

export function describeSampleConclusion(
  examination: SampleExamination,
  evaluation: SampleEvaluation,
  t: Translate,
): string[] {
  const {sample, sheet} = examination
  const {unit, basis, found, upper, understated, verdict} = evaluation
  const values = buildSampleEvaluationMessageValues(examination, evaluation)
  const sentence = (name: string) => t(`sampling.text.${unit}.${name}`, values)
  const isCensus = basis === 'census'
  const failed = sample.items.filter((item) => hasFailedCheck(sheet, item)).length
  const irrelevant = sample.items.filter((item) =>
    getSampleItemResult(sheet, item).marks.every((mark) => mark === 'na'),
  ).length
  return [
    found === 0 ? sentence('none') : `${sentence('found')} ${sentence(isCensus ? 'share' : 'projected')}`,
    unit === 'items' && irrelevant > 0 && t('sampling.text.irrelevant', {irrelevant}),
    !isCensus && upper !== null && sentence('upper'),
    understated && t('sampling.text.understated', understated),
    t(`sampling.text.verdict.${verdict}`, values),
    unit === 'overstatement' && failed > 0 && t('sampling.text.alsoFailed', {failed}),
    sample.omitted > 0 && t('sampling.text.omitted', {rows: sample.omitted}),
  ].filter((line) => typeof line === 'string')
}

export function describeSamplingMethod(
  {sample, sheet}: SampleExamination,
  evaluation: SampleEvaluation | null,
  t: Translate,
): string[] {
  const {confidence, tolerable} = sheet
  const {plan} = sample
  const isChanged = plan && (plan.confidence !== confidence || plan.tolerable !== tolerable)
  return [
    ...sample.description,
    ...(plan ? [t('sampling.text.plan', plan)] : []),
    ...(!plan || isChanged ? [t('sampling.text.criteria', {confidence, tolerable})] : []),
    ...(evaluation ? [t(`sampling.basis.${evaluation.basis}`)] : []),
  ]
}
