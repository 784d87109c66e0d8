// Calculates the scores of a PMQA (public sector management quality) assessment. A level marked `gated` earns points
// only if all lower levels are complete. Scores stay exact fractions until output, so that nothing is rounded twice.

/**
 * A scoring level from the year's PMQA checklist. `worth` is the points that an item earns by meeting all the level's
 * check points. A `gated` level earns points only if all lower levels are complete. The office as a whole reaches this
 * level at an overall score of `from`, which converts to the performance indicator score `indicator`.
 */
export type PmqaLevel = {name: string; worth: number; gated: boolean; from: number; indicator: number}

/**
 * A PMQA criterion has a list of check points for each maturity level. `all` is the number of check points at one
 * level, and `done` is how many the office meets.
 */
export type CheckPointCount = {done: number; all: number}

export type ScoreFraction = {over: bigint; under: bigint}

export const createScoreFraction = (over: number, under = 1): ScoreFraction => ({
  over: BigInt(over),
  under: BigInt(under),
})

const sum = (scores: readonly ScoreFraction[]): ScoreFraction =>
  scores.reduce(
    (a, b) => ({over: a.over * b.under + b.over * a.under, under: a.under * b.under}),
    createScoreFraction(0),
  )

function mean(scores: readonly ScoreFraction[]): ScoreFraction {
  const {over, under} = sum(scores)
  return {over, under: under * BigInt(scores.length || 1)}
}

/** Rounds an exact score to hundredths, with halves rounded up. */
export const roundToHundredths = ({over, under}: ScoreFraction): number => Number((over * 200n + under) / (under * 2n))

export const formatPmqaScore = (score: number): string => (score / 100).toFixed(2)

export const isBlockedByLowerLevels = (
  levels: readonly PmqaLevel[],
  counts: readonly CheckPointCount[],
  at: number,
): boolean => levels[at]?.gated === true && counts.slice(0, at).some(({done, all}) => done < all)

export const calculatePmqaItemScore = (
  levels: readonly PmqaLevel[],
  counts: readonly CheckPointCount[],
): ScoreFraction =>
  sum(
    counts.map(({done, all}, at) =>
      isBlockedByLowerLevels(levels, counts, at) || done === 0
        ? createScoreFraction(0)
        : createScoreFraction((levels[at]?.worth ?? 0) * done, all),
    ),
  )

export const maxPmqaScore = (levels: readonly PmqaLevel[]): number =>
  levels.reduce((all, {worth}) => all + worth * 100, 0)

/**
 * Calculates the totals in hundredths. A category's score is the mean of its items, and the overall score is the mean
 * of the categories.
 */
export function calculatePmqaTotals(scored: readonly {category: number; score: ScoreFraction}[]) {
  const means = [...Map.groupBy(scored, ({category}) => category)].map(
    ([category, items]) => [category, mean(items.map(({score}) => score))] as const,
  )
  return {
    categories: new Map(means.map(([category, score]) => [category, roundToHundredths(score)])),
    overall: roundToHundredths(mean(means.map(([, score]) => score))),
  }
}

/** Finds the band of a rounded overall score, given in hundredths. Returns null below the lowest band. */
export const findPmqaBand = (levels: readonly PmqaLevel[], overall: number): PmqaLevel | null =>
  levels.findLast(({from}) => overall >= from * 100) ?? null

/**
 * Converts an overall PMQA (public management quality) score to a performance indicator score, in hundredths. Each of
 * `levels` maps a score threshold to an indicator score, and values between thresholds are interpolated linearly.
 * Returns null below the lowest threshold, where no score is defined.
 */
export function toIndicatorScore(levels: readonly PmqaLevel[], overall: number): number | null {
  const low = findPmqaBand(levels, overall)
  if (!low) return null
  const high = levels[levels.indexOf(low) + 1]
  if (!high) return low.indicator * 100
  const above = createScoreFraction(
    (overall - low.from * 100) * (high.indicator - low.indicator),
    (high.from - low.from) * 100,
  )
  return low.indicator * 100 + roundToHundredths(above)
}
