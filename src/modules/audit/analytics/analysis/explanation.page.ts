// Describes each flagged item (hit) in one line, for the explanation forms and the audit trail.
import type {Reader} from '#core'
import {readJson} from '#lib'
import type {LedgerTable} from '../ledger/tables.ts'
import type {LedgerAnalysisKind, LedgerHit} from './analysis.ts'
import {
  formatHitExplanation,
  type LedgerWithResult,
  type Locale,
  listHitColumns,
  listNumberedHitsWithExplanations,
  loadLedgerRowsByLine,
} from './hits.page.ts'
import {formatAnalysisName, hitKey} from './result.ts'
import type {HitExplanationTable} from './tables.ts'

export type ExplainedHit = Pick<HitExplanationTable, 'kind' | 'hitLines'>
type FoundHit = {kind: LedgerAnalysisKind; lines: number[]; count?: number}

export const buildLedgerHitId = ({id}: {id: string}, hit: LedgerHit): string => `${id}-${hitKey(hit)}`

const maxNamedRows = 5

/**
 * Builds display texts for hits, the groups of ledger rows that a test flagged. `label` gives the test's name and where
 * the rows are in the imported file. `help` shows the cell values of the first row.
 */
export async function describeLedgerHits(db: Reader, ledger: LedgerTable, hits: readonly FoundHit[], locale: Locale) {
  const {t} = locale
  const [place, ...columns] = listHitColumns(ledger, [], locale)
  const rows = await loadLedgerRowsByLine(
    db,
    ledger.id,
    hits.flatMap(({lines}) => lines.slice(0, maxNamedRows)),
  )
  return hits.map(({kind, lines, count = lines.length}) => {
    const own = lines.slice(0, maxNamedRows).map((line) => rows.get(line)!)
    const values = {name: formatAnalysisName(kind, t), places: own.map(place!.of).join(', '), more: count - own.length}
    return {
      label: t(values.more > 0 ? 'hit.namedInPart' : 'hit.named', values),
      help: columns.flatMap(({of}) => of(own[0]!) || []).join(' · '),
    }
  })
}

/**
 * Lists the auditors' explanations of flagged items that a result's page does not show. A large result stores only its
 * most significant items in full, but the others can be explained from the ranking page. Listing those explanations
 * lets users revoke them.
 */
export async function listExplanationsOfUnlistedHits(db: Reader, {ledger, result}: LedgerWithResult, locale: Locale) {
  const beyond = new Set(result.review?.explained.values())
  for (const {explanation} of listNumberedHitsWithExplanations(result)) if (explanation) beyond.delete(explanation)
  const described = await describeExplainedHits(db, ledger, [...beyond], locale)
  return [...beyond].map((each, at) => ({
    id: each.id,
    text: `${described[at]?.label} · ${formatHitExplanation('explained', each, locale.t)}`,
  }))
}

export const describeExplainedHits = (db: Reader, ledger: LedgerTable, all: readonly ExplainedHit[], locale: Locale) =>
  describeLedgerHits(
    db,
    ledger,
    all.map((each) => ({kind: each.kind, lines: readJson(each.hitLines)})),
    locale,
  )
