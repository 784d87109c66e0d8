// Determines which of the items flagged by a ledger test (hits) an auditor has explained as acceptable. An explanation
// belongs to a test type and a set of rows, so it also applies when the test is rerun.
import type {Reader, RecordedEvent} from '#core'
import {readJson} from '#lib'
import type {LedgerTable} from '../ledger/tables.ts'
import {listHitExplanations} from './explanation.store.ts'
import {type LedgerResultOverview, ledgerResultsByIds} from './result.store.ts'
import {hitKey, iterateHitLineNumbers, type ResultWithExplanations} from './result.ts'
import {loadRowAmounts} from './row-amounts.ts'
import type {HitExplanationTable} from './tables.ts'

/**
 * Builds lookup arrays from a ledger line number to the index of the auditor's explanation that covers it, or -1 for
 * none. An array holds only one explanation per line, so overlapping explanations go into further arrays (layers).
 */
function buildExplanationLayers(all: readonly HitExplanationTable[], rows: number): Int32Array[] {
  const layers: Int32Array[] = []
  for (const [index, explanation] of all.entries()) {
    const lines = readJson(explanation.hitLines)
    const free = layers.find((layer) => lines.every((line) => layer[line] === -1))
    const layer = free ?? new Int32Array(rows + 1).fill(-1)
    if (!free) layers.push(layer)
    for (const line of lines) layer[line] = index
  }
  return layers
}

/**
 * Adds the auditors' explanations of flagged rows to a ledger test result. Pass `revision` to use the explanations as
 * they were at that revision. A flagged group counts as explained only if a single explanation covers all its rows.
 * This is because rerunning the test with other parameters can add rows that nobody has reviewed.
 */
export async function applyAuditorExplanations<Result extends LedgerResultOverview>(
  db: Reader,
  ledger: LedgerTable,
  result: Result,
  revision?: number,
): Promise<ResultWithExplanations<Result>> {
  const all = result.hitCount ? await listHitExplanations(db, ledger.id, result.kind, revision) : []
  const [stored] = await ledgerResultsByIds(db, all.length > 0 ? [result.id] : [])
  const hits = stored && iterateHitLineNumbers(stored)
  if (!hits) return result
  const {sizes} = await loadRowAmounts(db, ledger)
  const layers = buildExplanationLayers(all, ledger.rowCount ?? 0)
  const explained = new Map<string, HitExplanationTable>()
  const grown = new Map<string, HitExplanationTable>()
  const seen = new Uint8Array(sizes.length)
  const open = {hitCount: 0, rowCount: 0, amount: 0}
  for (const lines of hits) {
    const first = lines[0]!
    const whole = layers.find((layer) => layer[first] !== -1 && lines.every((line) => layer[line] === layer[first]))
    if (whole) {
      explained.set(hitKey({lines}), all[whole[first]!]!)
      continue
    }
    open.hitCount += 1
    for (const line of lines) {
      // Check whether an auditor already explained part of this group of flagged rows, which means that the group has
      // grown since. Skip groups of two, because rows 1-2 and rows 2-3 can be separate pairs that share a row.
      const part = lines.length > 2 && layers.find((layer) => layer[line] !== -1)
      if (part) grown.set(hitKey({lines}), all[part[line]!]!)
      if (seen[line]) continue
      seen[line] = 1
      open.rowCount += 1
      open.amount += sizes[line]!
    }
  }
  return {...result, review: {explained, grown, open: {...open, amount: result.amount === null ? null : open.amount}}}
}

/** Adds explanations to several results sequentially, so that only one result's lines are in memory at a time. */
export const applyExplanationsToResults = <Result extends LedgerResultOverview>(
  db: Reader,
  ledger: LedgerTable,
  results: readonly Result[],
) => Array.fromAsync(results, (result) => applyAuditorExplanations(db, ledger, result))

/** Yields the ledger row numbers of each flagged item that no auditor has explained. */
export function iterateUnexplainedRowGroups(result: ResultWithExplanations): IteratorObject<number[]> {
  const hits: IteratorObject<number[]> = iterateHitLineNumbers(result) ?? [].values()
  const {review} = result
  return review ? hits.filter((lines) => !review.explained.has(hitKey({lines}))) : hits
}

/** Lists the ledgers on which these events have recorded or revoked an explanation. */
export function listExplainedLedgerIds(events: readonly RecordedEvent[]): Set<string> {
  const changes = events.filter(({type}) => type === 'audit.analysis.explained' || type === 'audit.analysis.reopened')
  return new Set(changes.map(({subjectId}) => subjectId))
}
