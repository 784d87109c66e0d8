// Determines whether a year's PMQA score is entered by hand or computed, and describes its basis.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import type {DutyTable} from '../duty.ts'
import {isChecklistUnconfirmed} from '../list/warning.ts'

/**
 * How a PMQA (public sector management quality) score was obtained. A `typed` score was entered by hand. An
 * `unconfirmed` score was calculated by an earlier release, from a checklist that the office had not confirmed. A
 * `confirmed` score was calculated from a checklist that `name` confirmed on `day`. Both are null if the checklist is
 * the office's own file, or was confirmed in an earlier release.
 */
export type PmqaScoreSource =
  {kind: 'typed' | 'unconfirmed'} | {kind: 'confirmed'; source: string; name: string | null; day: Day | null}

/**
 * Determines how a year's PMQA (public management quality) score is obtained: typed in by hand, or calculated from a
 * confirmed or unconfirmed checklist.
 * @param reviewed the snapshot saved when the assessment was reviewed, if any. Snapshots from earlier releases have no
 * `basis`.
 */
export function findPmqaScoreSource(duty: DutyTable, reviewed: {basis?: PmqaScoreSource} | null): PmqaScoreSource {
  if (reviewed?.basis) return reviewed.basis
  if (isChecklistUnconfirmed(duty)) return {kind: reviewed ? 'unconfirmed' : 'typed'}
  return {kind: 'confirmed', source: duty.listSource, name: duty.listConfirmedByName, day: duty.listConfirmedOn}
}

export function describePmqaScoreSource(basis: PmqaScoreSource, t: Translate): string {
  if (basis.kind !== 'confirmed') return t(basis.kind === 'typed' ? 'pmqa.basis.typed' : 'pmqa.basis.unconfirmed')
  const {source, name, day} = basis
  return name && day ? t('pmqa.basis.confirmedBy', {source, name, day}) : t('pmqa.basis.confirmed', {source})
}

/**
 * PMQA scores copied by hand from the system of the Public Sector Development Commission (ก.พ.ร.), in hundredths.
 * `categories` is keyed by category number.
 */
export type ManualPmqaTotals = {overall: number; categories: Record<string, number>}

/** The overall and category scores in hundredths, either entered by hand or computed. */
export type PmqaTotals = {origin: PmqaScoreSource['kind']; overall: number; categories: Map<number, number>}

export function parseManualPmqaTotals(json: string | null | undefined): PmqaTotals | null {
  if (!json) return null
  const {overall, categories} = readJson<ManualPmqaTotals>(json)
  const entries = Object.entries(categories).map(([number, score]) => [Number(number), score] as const)
  return {origin: 'typed', overall, categories: new Map(entries)}
}
