// Scores an indicator by interpolating between the targets of its levels, never below the lowest or above the highest.

import {onePoint, timesOver, wholeWeight} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import type {Direction} from '../tables.ts'

/** The points of each level, the lowest first, in hundred-thousandths. */
export const levelPoints: Readonly<Record<Scale, readonly number[]>> = {
  '1-5': [1, 2, 3, 4, 5].map((points) => points * onePoint),
  '50-75-100': [50, 75, 100].map((points) => points * onePoint),
}

export const lowestScore = (scale: Scale): number => levelPoints[scale][0] ?? 0
export const highestScore = (scale: Scale): number => levelPoints[scale].at(-1) ?? 0

/** What a score is calculated from. `targets` (the lowest level first) and `value` are in ten-thousandths. */
export type Scored = {scale: Scale; direction: Direction; targets: readonly number[]; value: number | null}

/** The score in hundred-thousandths of a point. Without data it is the lowest of the scale. */
export function scoreOf({scale, direction, targets, value}: Scored): number {
  const points = levelPoints[scale]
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
  return low + timesOver(Math.abs(value - from), high - low, Math.abs(to - from))
}

/**
 * Converts targets to the levels of another scale by linear interpolation. Returns an empty list if any level lacks a
 * target.
 */
export function targetsOnScale(targets: readonly number[], from: Scale, to: Scale): number[] {
  if (targets.length !== levelPoints[from].length) return []
  const steps = levelPoints[to].length - 1
  return levelPoints[to].map((_, level) => {
    const place = level * (targets.length - 1)
    const low = targets[Math.floor(place / steps)] ?? 0
    const high = targets[Math.floor(place / steps) + 1] ?? low
    return low + timesOver(high - low, place % steps, steps)
  })
}

/**
 * The score of an agreement, from its indicators and their weights. Indicators without a result are left out;
 * `reported` is the total weight of the others. The score is null if there are none.
 */
export function weightedScore(rows: readonly {weight: number; score: number | null}[]): {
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
  return {score: reported === 0 ? null : timesOver(sum, 1, reported), reported, complete: reported === wholeWeight}
}
