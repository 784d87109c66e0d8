// Sample sizes and one-sided upper bounds (docs/reference/sampling.md). Confidence and planned rates are in per cent.
import {createRequire} from 'node:module'
import type jStat from 'jstat'
import {once, sumCounts} from '#lib'

const require = createRequire(import.meta.url)
const jstat = once((): typeof jStat => require('jstat'))

export const samplingMeasures = ['attribute', 'monetary'] as const
export type SamplingMeasure = (typeof samplingMeasures)[number]

export type SamplingPlan = {confidence: number; tolerable: number; expected: number}
type SizeParams = SamplingPlan & {population?: number | null; expectedDeviations?: number | null}

export const maxSampleSize = 10_000

/**
 * The tolerance for comparing a probability with the sampling risk, so that rounding errors cannot make equal values
 * differ.
 */
const epsilon = 1e-12

/**
 * Calculates a percentage of a count, rounded up. Uses integers, because in floating point 3.5% of 400 is slightly more
 * than 14.
 */
const percentRoundedUp = (count: number, percent: number): number =>
  Number((BigInt(count) * BigInt(Math.round(percent * 1e6)) + 99_999_999n) / 100_000_000n)

/**
 * Finds by binary search the smallest integer from 1 to `last` for which `predicate` is true. Returns `last + 1` if
 * there is none.
 */
function bisect(last: number, predicate: (value: number) => boolean): number {
  let low = 1
  let high = last + 1
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (predicate(middle)) high = middle
    else low = middle + 1
  }
  return low
}

/**
 * Calculates the required sample size, which is the whole population if no smaller sample is enough. Returns null if
 * the size exceeds `maxSampleSize`.
 */
export function sampleSize(measure: SamplingMeasure, params: SizeParams): number | null {
  const population = params.population ?? Number.POSITIVE_INFINITY
  const sizeUpTo = measure === 'attribute' ? attributeSize : monetarySize
  const size = Math.min(sizeUpTo(Math.min(population, maxSampleSize), params), population)
  return size > maxSampleSize ? null : size
}

/**
 * Finds the smallest sufficient size of an attribute sample. A binary search would not work: the expected number of
 * deviations rises in whole steps, so size n can be sufficient while n + 1 is not. The search therefore counts upwards.
 */
function attributeSize(last: number, {confidence, tolerable, expected, population, expectedDeviations}: SizeParams) {
  const risk = 1 - confidence / 100
  const isEnough = (n: number, k: number) =>
    population
      ? jstat().hypgeom.cdf(k, population, percentRoundedUp(population, tolerable), n) < risk - epsilon
      : jstat().binomial.cdf(k, n, tolerable / 100) <= risk + epsilon
  let n = 1
  while (n <= last) {
    const k = expectedDeviations ?? percentRoundedUp(n, expected)
    if (isEnough(n, k)) break
    // Speed up the search for the sample size by looking 16 sizes ahead. If even that size is too small for `k`
    // expected deviations, skip all the sizes up to it.
    const ahead = Math.min(n + 16, last)
    n = (isEnough(ahead, k) ? n : ahead) + 1
  }
  return n
}

const monetarySize = (last: number, {confidence, tolerable, expected, expectedDeviations}: SizeParams) =>
  bisect(last, (n) => {
    const errors = expectedDeviations ?? (n * expected) / 100
    return jstat().gamma.cdf((n * tolerable) / 100, 1 + errors, 1) >= confidence / 100
  })

/**
 * Upper confidence limits, by distribution, for the error rate of a large population when `k` of `n` sampled items were
 * wrong.
 */
export const upperErrorLimitByDistribution = {
  binomial: (confidence: number, n: number, k: number) =>
    k >= n ? 1 : jstat().beta.inv(confidence / 100, k + 1, n - k),
  poisson: (confidence: number, n: number, k: number) => jstat().gamma.inv(confidence / 100, k + 1, 1) / n,
}

/**
 * Calculates the upper confidence limit for the number of wrong items in a population of known size, when `k` of `n`
 * sampled items were wrong.
 */
export const calculateUpperErrorCount = (confidence: number, n: number, k: number, population: number): number =>
  bisect(population, (bad) => jstat().hypgeom.cdf(k, population, bad, n) <= 1 - confidence / 100 + epsilon) - 1

/**
 * Calculates the Stringer bound, the upper error limit of a monetary unit sample, as a share of the book value. Each of
 * the `taints` is an item's error divided by its book value. Understatements (negative taints) are ignored.
 */
export function calculateStringerBound(
  confidence: number,
  n: number,
  taints: readonly number[],
  rateOf = upperErrorLimitByDistribution.binomial,
) {
  const largestFirst = [1, ...taints.filter((taint) => taint > 0).sort((a, b) => b - a)]
  const rates = largestFirst.map((_, k) => rateOf(confidence, n, k))
  return sumCounts(largestFirst.map((taint, k) => taint * (rates[k]! - (rates[k - 1] ?? 0))))
}

/**
 * Calculates the sampling precision: how far the population's error may exceed its mean-per-unit projection. `errors`
 * has an entry for every sampled item, 0 for a correct item. Returns null if a stratum has fewer than two sampled
 * items, and so no standard deviation.
 */
export function calculateSamplingPrecision(
  confidence: number,
  strata: readonly {count: number; errors: readonly number[]}[],
) {
  if (strata.some(({errors}) => errors.length < 2)) return null
  const variances = strata.map(({count, errors}) => {
    const n = errors.length
    const mean = sumCounts(errors) / n
    return (count ** 2 * sumCounts(errors.map((error) => (error - mean) ** 2))) / (n - 1) / n
  })
  const degrees = sumCounts(strata.map(({errors}) => errors.length - 1))
  return jstat().studentt.inv(confidence / 100, degrees) * Math.sqrt(sumCounts(variances))
}

/** Formats an upper error limit as a percentage, rounded up so that the limit is never understated. */
export const formatUpperBound = (rate: number): string => Math.max(0, Math.ceil(rate * 10_000 - 1e-7) / 100).toFixed(2)
