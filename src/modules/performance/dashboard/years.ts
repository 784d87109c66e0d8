// Compares one side's agreements within a framework from year to year, indicator by indicator.
import {highestScore} from '../indicator/score.ts'
import type {Measured, ScoredAgreement} from './standing.ts'

/**
 * The score as a share of the highest possible, in hundredths of a percent, because scales can differ between years.
 */
export const shareOfFull = ({score, agreement}: ScoredAgreement): number | null =>
  score === null ? null : Math.round((score * 10_000) / highestScore(agreement.scale))

/** Names are typed again each year, so spaces and punctuation are ignored when they are compared. */
const sameName = (name: string): string => name.replace(/[^\p{L}\p{M}\p{N}]/gu, '').toLowerCase()

export type ComparedIndicator = {name: string; cells: (Measured | null)[]}

/**
 * Indicators matched by name, those of the latest year first. `years` are in order of time; each has one cell, null
 * where it lacked the indicator.
 */
export function comparedIndicators(years: readonly ScoredAgreement[]): ComparedIndicator[] {
  const found = new Map<string, ComparedIndicator>()
  for (const [at, {measured}] of [...years.entries()].reverse())
    for (const each of measured) {
      const key = sameName(each.indicator.name)
      const row = found.get(key) ?? {name: each.indicator.name, cells: years.map(() => null)}
      row.cells[at] ??= each
      found.set(key, row)
    }
  return [...found.values()]
}
