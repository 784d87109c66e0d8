// What the records show about a standard, and the evidence that people added, for display beside its score.

import {canSome} from '#core'
import type {ShownFile} from '#services/files'
import type {Day} from '#thai'
import type {PageReader} from '#web'
import type {StandardEvidenceTable} from '../evidence/tables.ts'
import {type Standard, standardPath} from '../standard/standard.ts'
import {asksOf, percentText, standardsBehind} from './readiness.page.ts'
import {percentOf, type Readiness} from './readiness.ts'

/**
 * The data for a standard's evidence panel. `past` holds the readiness on the scoring date and then, if that date
 * differs, today.
 */
export type ShownRead = {past: ReadonlyMap<Day, Readiness>; files: ReadonlyMap<string, ShownFile[]>}

const latestOf = (past: ReadonlyMap<Day, Readiness>): Readiness => [...past.values()].at(-1) ?? new Map()

/** The evidence that people added to a standard, as of the latest of these days. */
export const addedTo = (standard: Standard, past: ReadonlyMap<Day, Readiness>): StandardEvidenceTable[] =>
  standardsBehind(latestOf(past), standard).flatMap(({added}) => added)

export function shownEvidence(standard: Standard, {past, files}: ShownRead, {ability, t}: PageReader) {
  const behind = standardsBehind(latestOf(past), standard)
  const seen = new Map(behind.flatMap((each) => each.seen.map((one) => [one.collector, one])))
  const counted = [...seen.values()].flatMap(({collector, sight, percent}) => {
    if (percent === null) return []
    const of = sight.shows.length + sight.against.length
    const note = of === 0 ? t('readiness.missing') : t('readiness.counted', {count: sight.shows.length, of})
    return [
      {tone: percent === 100 ? 'good' : 'attention', name: t(`readiness.collector.${collector}`), note, files: []},
    ]
  })
  return {
    shown: [...past].map(([day, readiness]) =>
      t('assessment.shown', {day, percent: percentText(percentOf(readiness, standard), t)}),
    ),
    proofs: [
      ...counted,
      ...behind
        .filter(({asks}) => asks)
        .map(({code}) => ({tone: 'attention', name: asksOf(code, t), note: t('assessment.evidence.asks'), files: []})),
      ...addedTo(standard, past).map(({id, conforms, words: text, recordedByName: name}) => ({
        tone: conforms ? 'good' : 'attention',
        name: text,
        note: t('readiness.evidence.addedBy', {name}),
        files: files.get(id) ?? [],
      })),
    ],
    href: canSome(ability, 'read', 'StandardEvidence') ? standardPath(standard.code) : null,
  }
}
