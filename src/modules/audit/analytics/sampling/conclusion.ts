// Describes the results of a sample test sheet, in texts shared by its page, the working paper and findings.
import type {Translate} from '#core'
import {type Evaluation, inItems} from './evaluation.ts'
import {boundText} from './statistics.ts'
import {
  bookOf,
  type DrawnSample,
  type Examination,
  errorOf,
  fails,
  type Item,
  isExamined,
  tickOf,
} from './tick-sheet.ts'

export const progressText = ({sample: {items}, sheet}: Examination, t: Translate): string =>
  t('sampling.progress', {done: items.filter((item) => isExamined(sheet, item)).length, all: items.length})

export const itemFacts = ({headings}: DrawnSample, {cells}: Item) =>
  cells.flatMap((value, at) => (value ? {label: headings[at] ?? '', value} : []))

export const itemText = (sample: DrawnSample, item: Item): string =>
  itemFacts(sample, item)
    .map(({label, value}) => `${label} ${value}`)
    .join(' · ')

/** Describes a sampled item's exceptions: failed checks, a difference in amount, and the auditor's note. */
export function exceptionText({sheet}: Examination, item: Item, t: Translate): string {
  const {marks, audited, note} = tickOf(sheet, item)
  return [
    ...sheet.checks.filter((_, at) => marks[at] === 'fail').map((check) => t('sampling.text.failed', {check})),
    ...(errorOf(sheet, item)
      ? [t('sampling.text.amounts', {book: bookOf(sheet, item) ?? 0, audited: audited ?? 0})]
      : []),
    ...(note ? [`(${note})`] : []),
  ].join(' ')
}

/**
 * Summarises the results of each check. A check completed for all items of a random sample also gets its own upper
 * error limit.
 */
export function checkLines(examination: Examination, t: Translate): string[] {
  const {sample, sheet} = examination
  return sheet.checks.map((check, at) => {
    const count = (mark: string | null) => sample.items.filter((item) => tickOf(sheet, item).marks[at] === mark).length
    const n = count('pass') + count('fail')
    const bound = sample.kind === 'random' && n > 0 && count(null) === 0 && inItems(examination, n, count('fail'))
    const counts = ['pass', 'fail', 'na', null]
      .filter((mark) => count(mark) > 0)
      .map((mark) => `${t(`sampling.mark.${mark ?? 'open'}`)} ${count(mark)}`)
    const upper = bound ? ` ${t('sampling.text.checkBound', {upper: boundText(bound.upper / bound.total)})}` : ''
    return `${t('sampling.check', {number: at + 1})} ${check}: ${counts.join(' · ')}${upper}`
  })
}

/** Returns the placeholder values for messages about a sample's evaluation. */
export const figuresOf = ({sample, sheet}: Examination, {total, found, projected, upper}: Evaluation) => ({
  n: sample.items.length,
  confidence: sheet.confidence,
  total: Math.round(total),
  found,
  projected: Math.round(projected),
  upper: Math.ceil(upper ?? 0),
  tolerable: Math.floor((total * sheet.tolerable) / 100 + 1e-9),
  projectedPercent: ((projected / total) * 100).toFixed(2),
  upperPercent: boundText((upper ?? 0) / total),
  tolerablePercent: sheet.tolerable,
})

export function conclusionLines(examination: Examination, evaluation: Evaluation, t: Translate): string[] {
  const {sample, sheet} = examination
  const {unit, basis, found, upper, understated, verdict} = evaluation
  const values = figuresOf(examination, evaluation)
  const sentence = (name: string) => t(`sampling.text.${unit}.${name}`, values)
  const isCensus = basis === 'census'
  const failed = sample.items.filter((item) => fails(sheet, item)).length
  const irrelevant = sample.items.filter((item) => tickOf(sheet, item).marks.every((mark) => mark === 'na')).length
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

export function methodLines({sample, sheet}: Examination, evaluation: Evaluation | null, t: Translate): string[] {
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
