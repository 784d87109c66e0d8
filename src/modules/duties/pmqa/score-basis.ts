// Decides whether a year's score is typed or computed, and says what the score rests on.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import type {DutyTable} from '../duty.ts'
import {isDoubted} from '../list/doubt.ts'

/**
 * `typed`: Mukda computes nothing. `confirmed`: the office has confirmed the check points; a list from the office's own
 * file, or one confirmed in an earlier release, has no name and date. `unconfirmed`: an earlier release computed the
 * score from check points that nobody had confirmed.
 */
export type ScoreBasis =
  | {kind: 'typed' | 'unconfirmed'}
  | {kind: 'confirmed'; source: string; name: string | null; day: Day | null}

/** @param reviewed what the review has frozen. Reviews of earlier releases have no `basis`. */
export function findScoreBasis(duty: DutyTable, reviewed: {basis?: ScoreBasis} | null): ScoreBasis {
  if (reviewed?.basis) return reviewed.basis
  if (isDoubted(duty)) return {kind: reviewed ? 'unconfirmed' : 'typed'}
  return {kind: 'confirmed', source: duty.listSource, name: duty.listConfirmedByName, day: duty.listConfirmedOn}
}

export function describeBasis(basis: ScoreBasis, t: Translate): string {
  if (basis.kind !== 'confirmed') return t(basis.kind === 'typed' ? 'pmqa.basis.typed' : 'pmqa.basis.unconfirmed')
  const {source, name, day} = basis
  return name && day ? t('pmqa.basis.confirmedBy', {source, name, day}) : t('pmqa.basis.confirmed', {source})
}

/** Scores from the system of ก.พ.ร., in hundredths. `categories` is keyed by the category's number. */
export type TypedTotals = {overall: number; categories: Record<string, number>}

/** Typed or computed scores, in hundredths. */
export type Totals = {origin: ScoreBasis['kind']; overall: number; categories: Map<number, number>}

export function parseTypedTotals(json: string | null | undefined): Totals | null {
  if (!json) return null
  const {overall, categories} = readJson<TypedTotals>(json)
  const entries = Object.entries(categories).map(([number, score]) => [Number(number), score] as const)
  return {origin: 'typed', overall, categories: new Map(entries)}
}
