// Scores as whole numbers, in hundredths of a percent. Every step is rounded half up, as on the printed form, so that
// adding up a form by hand gives the same result.
import {hundredPercentWeight, multiplyDivideRounded} from '../decimal.ts'
import type {AppraisalItemTable, AppraisalSegmentTable, AppraisalTable} from './tables.ts'

/** The highest level that an item can be given, 5.00, in hundredths. */
export const maxAppraisalLevel = 500

type ScoredItem = Pick<AppraisalItemTable, 'weight' | 'score'>

/**
 * Calculates the weighted score of an appraisal's results or behaviour part, as 0 to 100 in hundredths. Returns null if
 * the part has no items or an item has no level yet.
 */
export function calculateAppraisalPartScore(items: readonly ScoredItem[]): number | null {
  if (items.length === 0 || items.some(({score}) => score === null)) return null
  return multiplyDivideRounded(
    items.reduce((sum, {weight, score}) => sum + weight * (score ?? 0), 0),
    1,
    maxAppraisalLevel,
  )
}

type ShareScores = Pick<AppraisalSegmentTable, 'days' | 'resultsScore' | 'behaviourScore'>

/**
 * Averages the results score or the behaviour score over the segments into which an appraisal period is split. Each
 * segment is weighted by its number of days. Returns null until every segment is scored.
 */
function averageByDays(shares: readonly ShareScores[], part: 'resultsScore' | 'behaviourScore'): number | null {
  const days = shares.reduce((sum, share) => sum + share.days, 0)
  if (days === 0 || shares.some((share) => share[part] === null)) return null
  return multiplyDivideRounded(
    shares.reduce((sum, share) => sum + share.days * (share[part] ?? 0), 0),
    1,
    days,
  )
}

export type AppraisalScores = Pick<AppraisalTable, 'resultsScore' | 'behaviourScore' | 'score'>

/** Calculates an appraisal's results score, behaviour score and weighted total. */
export function calculateAppraisalScores(
  shares: readonly ShareScores[],
  {resultsWeight, behaviourWeight}: Pick<AppraisalTable, 'resultsWeight' | 'behaviourWeight'>,
): AppraisalScores {
  const resultsScore = averageByDays(shares, 'resultsScore')
  const behaviourScore = averageByDays(shares, 'behaviourScore')
  const score =
    resultsScore === null || behaviourScore === null
      ? null
      : multiplyDivideRounded(resultsScore * resultsWeight + behaviourScore * behaviourWeight, 1, hundredPercentWeight)
  return {resultsScore, behaviourScore, score}
}

/**
 * Returns the grade of the highest rating band whose minimum the score reaches, or null if there is none. `bands` must
 * be sorted from highest to lowest.
 */
export const findGradeForScore = (score: number, bands: readonly {grade: string; from: number}[]): string | null =>
  bands.find(({from}) => score >= from)?.grade ?? null

/**
 * Scales weights so that they add up to 100%. Each weight is rounded down, and the remainder is spread over the first
 * weights in the list.
 */
export function normaliseWeights(weights: readonly number[]): number[] {
  const sum = weights.reduce((total, weight) => total + weight, 0)
  if (sum === 0) return weights.map(() => 0)
  const shares = weights.map((weight) => Math.floor((weight * hundredPercentWeight) / sum))
  let left = hundredPercentWeight - shares.reduce((total, share) => total + share, 0)
  return shares.map((share) => (left-- > 0 ? share + 1 : share))
}
