// Scores an indicator by interpolating between the targets of its levels, never below the lowest or above the highest.

import {hundredPercentWeight, multiplyDivideRounded, scoreUnitsPerPoint} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import type {IndicatorDirection} from '../tables.ts'

/** For each scoring scale, the points awarded at each target level, lowest first. One point is stored as 100,000. */
export const levelPointsByScale: Readonly<Record<AgreementScale, readonly number[]>> = {
  '1-5': [1, 2, 3, 4, 5].map((points) => points * scoreUnitsPerPoint),
  '50-75-100': [50, 75, 100].map((points) => points * scoreUnitsPerPoint),
}

export const lowestScore = (scale: AgreementScale): number => levelPointsByScale[scale][0] ?? 0
export const highestScore = (scale: AgreementScale): number => levelPointsByScale[scale].at(-1) ?? 0

/** What a score is calculated from. `targets` (the lowest level first) and `value` are in ten-thousandths. */
export type IndicatorScoreInput = {
  scale: AgreementScale
  direction: IndicatorDirection
  targets: readonly number[]
  value: number | null
}

/** The score in hundred-thousandths of a point. Without data it is the lowest of the scale. */
export function calculateIndicatorScore({scale, direction, targets, value}: IndicatorScoreInput): number {
  const points = levelPointsByScale[scale]
  if (value === null) return lowestScore(scale)
  if (direction === 'yes-no') return value > 0 ? highestScore(scale) : lowestScore(scale)
  const towards = direction === 'falling' ? -1 : 1
  const reached = targets.findLastIndex((target) => (value - target) * towards >= 0)
  const from = targets[reached]
  const to = targets[reached + 1]
  const low = points[reached]
  const high = points[reached + 1]
  if (from === undefined || low === undefined) return lowestScore(scale)
  if (to === undefined || high === undefined) return highestScore(scale)
  return low + multiplyDivideRounded(Math.abs(value - from), high - low, Math.abs(to - from))
}

/**
 * Converts targets to the levels of another scale by linear interpolation. Returns an empty list if any level lacks a
 * target.
 */
export function convertTargetsToScale(targets: readonly number[], from: AgreementScale, to: AgreementScale): number[] {
  if (targets.length !== levelPointsByScale[from].length) return []
  const steps = levelPointsByScale[to].length - 1
  return levelPointsByScale[to].map((_, level) => {
    const place = level * (targets.length - 1)
    const low = targets[Math.floor(place / steps)] ?? 0
    const high = targets[Math.floor(place / steps) + 1] ?? low
    return low + multiplyDivideRounded(high - low, place % steps, steps)
  })
}

/**
 * The score of an agreement, from its indicators and their weights. Indicators without a result are left out;
 * `reported` is the total weight of the others. The score is null if there are none.
 */
export function calculateWeightedScore(rows: readonly {weight: number; score: number | null}[]): {
  score: number | null
  reported: number
  complete: boolean
} {
  let sum = 0
  let reported = 0
  for (const {weight, score} of rows) {
    if (score === null) continue
    sum += weight * score
    reported += weight
  }
  return {
    score: reported === 0 ? null : multiplyDivideRounded(sum, 1, reported),
    reported,
    complete: reported === hundredPercentWeight,
  }
}
