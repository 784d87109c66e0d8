// Determines whether a year's PMQA score is entered by hand or computed, and describes its basis.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import type {DutyTable} from '../duty.ts'
import {isChecklistUnconfirmed} from '../list/warning.ts'

/**
 * The basis of a PMQA score. `typed`: the score is entered by hand. `confirmed`: it is computed from check points that
 * the office has confirmed; `name` and `day` are null if they come from the office's own file or were confirmed in an
 * earlier release. `unconfirmed`: an earlier release computed it from unconfirmed check points.
 */
export type ScoreBasis =
  | {kind: 'typed' | 'unconfirmed'}
  | {kind: 'confirmed'; source: string; name: string | null; day: Day | null}

/**
 * Determines the basis of a year's PMQA score.
 * @param reviewed the data frozen at the review, if any. Reviews from earlier releases have no `basis`.
 */
export function findScoreBasis(duty: DutyTable, reviewed: {basis?: ScoreBasis} | null): ScoreBasis {
  if (reviewed?.basis) return reviewed.basis
  if (isChecklistUnconfirmed(duty)) return {kind: reviewed ? 'unconfirmed' : 'typed'}
  return {kind: 'confirmed', source: duty.listSource, name: duty.listConfirmedByName, day: duty.listConfirmedOn}
}

export function describeScoreBasis(basis: ScoreBasis, t: Translate): string {
  if (basis.kind !== 'confirmed') return t(basis.kind === 'typed' ? 'pmqa.basis.typed' : 'pmqa.basis.unconfirmed')
  const {source, name, day} = basis
  return name && day ? t('pmqa.basis.confirmedBy', {source, name, day}) : t('pmqa.basis.confirmed', {source})
}

/** Scores from the system of ก.พ.ร., in hundredths. `categories` is keyed by the category's number. */
export type EnteredTotals = {overall: number; categories: Record<string, number>}

/** The overall and category scores in hundredths, either entered by hand or computed. */
export type PmqaTotals = {origin: ScoreBasis['kind']; overall: number; categories: Map<number, number>}

export function parseEnteredTotals(json: string | null | undefined): PmqaTotals | null {
  if (!json) return null
  const {overall, categories} = readJson<EnteredTotals>(json)
  const entries = Object.entries(categories).map(([number, score]) => [Number(number), score] as const)
  return {origin: 'typed', overall, categories: new Map(entries)}
}
