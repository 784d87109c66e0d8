// Evaluates a sample test sheet: the projected error, the upper error limit and the conclusion about the population
// (docs/reference/sampling.md).

import {sumCounts} from '#lib'
import {
  calculateSamplingPrecision,
  calculateStringerBound,
  calculateUpperErrorCount,
  upperErrorLimitByDistribution,
} from './statistics.ts'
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

/**
 * The statistical evaluation of a sample. `total`, `found`, `projected` and `upper` are item counts if `unit` is
 * 'items', and otherwise amounts in satang.
 */
export type SampleEvaluation = {
  unit: 'items' | 'failedValue' | 'overstatement'
  basis: 'census' | 'hypergeometric' | 'binomial' | 'stringer' | 'meanPerUnit'
  total: number
  found: number
  projected: number
  upper: number | null
  understated: {found: number; projected: number} | null
  verdict: 'accept' | 'inconclusive' | 'material' | 'unbounded' | 'understated'
}
type Figures = Omit<SampleEvaluation, 'verdict'>

const applies = ({sheet}: SampleExamination, item: TickSheetItem) =>
  getSampleItemResult(sheet, item).marks.some((mark) => mark !== 'na')

/**
 * Returns whether the sample's error rate is measured in items rather than in money. If large amounts were more likely
 * to be drawn, the sample can show what share of the money is wrong, but not what share of the items.
 */
const countsItems = ({sample, sheet}: SampleExamination) => sheet.measure === 'attribute' && sample.kind === 'random'

const bookValueOf = ({sample, sheet}: SampleExamination) =>
  sumCounts(sample.strata.map(({amount}) => amount ?? sheet.bookValue ?? 0))

/** Returns why the sample cannot be evaluated yet, or null. The labels are the messages `sampling.obstacle.<name>`. */
export function findSampleEvaluationBlocker(examination: SampleExamination) {
  const {sample, sheet} = examination
  if (!sample.items.every((item) => isItemExamined(sheet, item))) return 'unexamined'
  if (sheet.measure === 'attribute' && !sample.items.some((item) => applies(examination, item))) return 'noneApplies'
  if (countsItems(examination)) return null
  const typed = sheet.bookValue === null ? 0 : sumCounts(sample.items.map((item) => getItemBookValue(sheet, item) ?? 0))
  return bookValueOf(examination) < Math.max(typed, 1) ? 'bookValue' : null
}

/** Evaluates an examined sample. Returns null while `findSampleEvaluationBlocker` reports an obstacle. */
export function evaluateSample(examination: SampleExamination): SampleEvaluation | null {
  if (findSampleEvaluationBlocker(examination)) return null
  const {sample, sheet} = examination
  const relevant = sample.items.filter((item) => applies(examination, item))
  const figures = countsItems(examination)
    ? extrapolateSampleFailures(
        examination,
        relevant.length,
        relevant.filter((item) => hasFailedCheck(sheet, item)).length,
      )
    : projectMonetaryError(examination)
  return {...figures, verdict: determineVerdict(figures, sheet.tolerable)}
}

function determineVerdict(
  {total, projected, upper, understated}: Figures,
  tolerable: number,
): SampleEvaluation['verdict'] {
  const exceeds = (error: number) => error / total > tolerable / 100 + 1e-15
  if (exceeds(projected)) return 'material'
  if (exceeds(understated?.projected ?? 0)) return 'understated'
  if (upper === null) return 'unbounded'
  return exceeds(upper) ? 'inconclusive' : 'accept'
}

/**
 * Calculates the projected and upper number of failing items, from `found` failures among the `n` applicable items of a
 * random sample.
 */
export function extrapolateSampleFailures(
  {sample: {items, strata}, sheet: {confidence}}: SampleExamination,
  n: number,
  found: number,
) {
  const count = sumCounts(strata.map((stratum) => stratum.count))
  const total = (count * n) / items.length
  const figures = {unit: 'items', total, found, projected: (total * found) / n, understated: null} as const
  if (items.length === count) return {...figures, basis: 'census', upper: found} as const
  // The hypergeometric error limit needs the exact size of the population. If the checks did not apply to some sampled
  // items, that size can only be estimated, so use the binomial limit instead.
  return n < items.length
    ? ({
        ...figures,
        basis: 'binomial',
        upper: total * upperErrorLimitByDistribution.binomial(confidence, n, found),
      } as const)
    : ({...figures, basis: 'hypergeometric', upper: calculateUpperErrorCount(confidence, n, found, count)} as const)
}

function projectMonetaryError(examination: SampleExamination): Figures {
  const {sheet} = examination
  if (sheet.measure === 'attribute') {
    const failed = project(examination, (item) => (hasFailedCheck(sheet, item) ? (item.book ?? 0) : 0))
    return {unit: 'failedValue', ...failed, understated: null}
  }
  const over = project(examination, (item) => Math.max(calculateItemError(sheet, item) ?? 0, 0))
  const {found, projected} = project(examination, (item) => Math.max(-(calculateItemError(sheet, item) ?? 0), 0))
  return {unit: 'overstatement', ...over, understated: found > 0 ? {found, projected} : null}
}

/**
 * Chooses the formula for the upper confidence limit of the error rate. A random sample's size was calculated for a
 * finite population, so its limit must use the population size too. Other samples use the binomial formula.
 */
const selectUpperRate = ({kind, strata: [all]}: DrawnSample): typeof upperErrorLimitByDistribution.binomial =>
  kind === 'random' && all
    ? (confidence, n, k) => calculateUpperErrorCount(confidence, n, k, all.count) / all.count
    : upperErrorLimitByDistribution.binomial

function project(
  examination: SampleExamination,
  errorIn: (item: TickSheetItem) => number,
): Omit<Figures, 'unit' | 'understated'> {
  const {sample, sheet} = examination
  const total = bookValueOf(examination)
  const found = sumCounts(sample.items.map(errorIn))
  const worth = (items: readonly TickSheetItem[]) =>
    sumCounts(items.map((item) => (sheet.bookValue === null ? item.book : getItemBookValue(sheet, item)) ?? 0))
  const strata = sample.strata
    .map(({count}, at) => ({count, items: sample.items.filter(({stratum}) => stratum === at)}))
    .filter(({count, items}) => items.length > 0 && items.length < count)
  if (strata.length === 0) return {basis: 'census', total, found, projected: found, upper: found}
  const drawn = new Set(strata.flatMap(({items}) => items))
  const inFull = sample.items.filter((item) => !drawn.has(item))
  const rest = total - worth(inFull)
  const n = sumCounts([...drawn].map(({draws}) => draws))
  const byMoney = sample.kind === 'monetary'
  // Scale up the error in each sampled item to the part of the population that it represents. An item that was drawn
  // twice counts twice.
  const shares = strata.flatMap(({count, items}) =>
    items.flatMap((item) => {
      const weight = byMoney ? rest / n / worth([item]) : count / items.length
      return Array<number>(item.draws).fill(errorIn(item) * weight)
    }),
  )
  const known = sumCounts(inFull.map(errorIn))
  const projected = known + sumCounts(shares)
  const taints = rest > 0 ? shares.map((share) => (share * n) / rest) : []
  const stringer = known + rest * calculateStringerBound(sheet.confidence, n, taints, selectUpperRate(sample))
  const errors = strata.map(({count, items}) => ({count, errors: items.map(errorIn)}))
  const precision = byMoney ? 0 : calculateSamplingPrecision(sheet.confidence, errors)
  const figures = {basis: byMoney ? 'stringer' : 'meanPerUnit', total, found, projected: Math.round(projected)} as const
  if (precision === null) return {...figures, upper: null}
  // Never report less than the Stringer bound (a conservative upper error limit). `precision` is derived from the
  // variance of the errors, so for a sample without errors it is zero, which would wrongly claim that the population
  // has no errors.
  const bound = Math.max(projected + precision, stringer)
  const ifAllOthersWrong = found + total - worth(sample.items)
  return {...figures, upper: Math.ceil(Math.max(projected, Math.min(bound, ifAllOthersWrong)))}
}
