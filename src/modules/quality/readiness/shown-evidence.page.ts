// Builds the evidence panel shown beside an audit standard's score. It combines automatic checks of Mukda's records
// with evidence that users added.

import {canSome} from '#core'
import type {FileView} from '#services/files'
import type {Day} from '#thai'
import type {PageViewerContext} from '#web'
import type {StandardEvidenceTable} from '../evidence/tables.ts'
import {type Standard, standardPath} from '../standard/standard.ts'
import {formatReadinessPercent, listEquivalentStandardsReadiness, requiredEvidenceText} from './readiness.page.ts'
import {type ReadinessByStandard, standardReadinessPercent} from './readiness.ts'

/**
 * The data for the panel that shows the evidence for one standard. `past` maps dates to the readiness results on those
 * dates: first the scoring date, then today if that is a different date.
 */
export type EvidencePanelData = {past: ReadonlyMap<Day, ReadinessByStandard>; files: ReadonlyMap<string, FileView[]>}

const latestReadiness = (past: ReadonlyMap<Day, ReadinessByStandard>): ReadinessByStandard =>
  [...past.values()].at(-1) ?? new Map()

/**
 * Lists the evidence that users added for an audit standard. `past` holds readiness snapshots by date, and only the
 * latest is used.
 */
export const listManuallyAddedEvidence = (
  standard: Standard,
  past: ReadonlyMap<Day, ReadinessByStandard>,
): StandardEvidenceTable[] =>
  listEquivalentStandardsReadiness(latestReadiness(past), standard).flatMap(({added}) => added)

export function buildEvidencePanel(
  standard: Standard,
  {past, files}: EvidencePanelData,
  {ability, t}: PageViewerContext,
) {
  const behind = listEquivalentStandardsReadiness(latestReadiness(past), standard)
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
      t('assessment.shown', {day, percent: formatReadinessPercent(standardReadinessPercent(readiness, standard), t)}),
    ),
    proofs: [
      ...counted,
      ...behind
        .filter(({asks}) => asks)
        .map(({code}) => ({
          tone: 'attention',
          name: requiredEvidenceText(code, t),
          note: t('assessment.evidence.asks'),
          files: [],
        })),
      ...listManuallyAddedEvidence(standard, past).map(({id, conforms, words: text, recordedByName: name}) => ({
        tone: conforms ? 'good' : 'attention',
        name: text,
        note: t('readiness.evidence.addedBy', {name}),
        files: files.get(id) ?? [],
      })),
    ],
    href: canSome(ability, 'read', 'StandardEvidence') ? standardPath(standard.code) : null,
  }
}
