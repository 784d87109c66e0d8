// Calculates the distribution of scores over the announced ratings. Scores are in hundredths of a point.
import type {RatingBand} from '../../round/scheme.ts'

/** The score range of one histogram column: two points, in hundredths. */
export const histogramColumnWidth = 200

/**
 * The count and sum of the scores in one histogram column and rating. `who` is the ID of a unit or an appraiser;
 * `office` is set instead for an appraiser identified by position.
 */
export type ScoreCount = {
  who: string | null
  office: string | null
  grade: string | null
  from: number
  count: number
  sum: number
}

/** A summary of scores. `grades` holds the number of appraisals with each rating, in the order of the bands. */
export type ScoreDistribution = {count: number; mean: number; grades: number[]}

type Counted = Pick<ScoreCount, 'grade' | 'count' | 'sum'>

export function calculateScoreDistribution(
  counts: readonly Counted[],
  bands: readonly RatingBand[],
): ScoreDistribution {
  const count = counts.reduce((total, each) => total + each.count, 0)
  const sum = counts.reduce((total, each) => total + each.sum, 0)
  const grades = bands.map(({grade}) =>
    counts.reduce((total, each) => total + (each.grade === grade ? each.count : 0), 0),
  )
  return {count, mean: count === 0 ? 0 : Math.round(sum / count), grades}
}

/**
 * Converts counts to the positions and widths of a stacked bar's segments, in percent to two decimals. Rounding never
 * makes the total exceed 100.
 */
export function buildStackedBarSegments(counts: readonly number[]): {x: number; width: number}[] {
  const total = counts.reduce((sum, count) => sum + count, 0)
  const at = (count: number) => (total === 0 ? 0 : Math.round((count * 10_000) / total) / 100)
  let before = 0
  return counts.map((count) => {
    const x = at(before)
    before += count
    return {x, width: Math.round((at(before) - x) * 100) / 100}
  })
}

type Column = {from: number; count: number}

/** All columns from the lowest score to the highest, including empty ones. */
export function buildHistogramColumns(counts: readonly Pick<ScoreCount, 'from' | 'count'>[]): Column[] {
  const byFrom = new Map<number, number>()
  for (const {from, count} of counts) byFrom.set(from, (byFrom.get(from) ?? 0) + count)
  if (byFrom.size === 0) return []
  const lowest = Math.min(...byFrom.keys())
  const highest = Math.max(...byFrom.keys())
  return Array.from({length: (highest - lowest) / histogramColumnWidth + 1}, (_, at) => {
    const from = lowest + at * histogramColumnWidth
    return {from, count: byFrom.get(from) ?? 0}
  })
}
