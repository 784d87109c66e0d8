import {type Tx, translator} from '#core'
import {conflict} from '#lib'
import type {LedgerTable} from '../ledger/tables.ts'
import {lockEngagementForLedgerTests} from './analysis.actions.ts'
import {isSampleKind} from './analysis.ts'
import {buildLedgerHitId, describeExplainedHits, type ExplainedHit} from './explanation.page.ts'
import {hitExplanations, lastExplanationRevision, listExplanationBatch} from './explanation.store.ts'
import {applyExplanationsToResults, iterateUnexplainedRowGroups} from './explanation.ts'
import {ledgerResultsByIds, listLedgerResults} from './result.store.ts'

async function recordExplanationEvent(
  tx: Tx,
  ledger: LedgerTable,
  verb: string,
  hits: readonly ExplainedHit[],
  reason: string,
) {
  const analysis = (await describeExplainedHits(tx.db, ledger, hits, {lang: 'th', t: translator('th')})).map(
    ({label}) => label,
  )
  hitExplanations.tell(tx, {ledgerId: ledger.id, unitId: ledger.unitId}, verb, {after: {analysis}, reason})
}

/**
 * Records an auditor's explanation of why several items flagged by ledger tests are acceptable. `ids` are values
 * returned by `buildFlaggedItemId`.
 * @throws Refusal as `lockEngagementForLedgerTests` does; conflict if an id is not an unexplained flagged item of this ledger
 */
export async function recordLedgerHitExplanation(
  tx: Tx,
  ledger: LedgerTable,
  ids: readonly string[],
  reason: string,
): Promise<void> {
  await lockEngagementForLedgerTests(tx, ledger)
  const named = (await listLedgerResults(tx.db, ledger.id)).flatMap(({id, kind}) =>
    !isSampleKind(kind) && ids.some((each) => each.startsWith(id)) ? id : [],
  )
  const wanted = new Set(ids)
  const hits = (await applyExplanationsToResults(tx.db, ledger, await ledgerResultsByIds(tx.db, named))).flatMap(
    (result) =>
      iterateUnexplainedRowGroups(result)
        .filter((lines) => wanted.has(buildLedgerHitId(result, {lines})))
        .map((lines) => ({kind: result.kind, hitLines: JSON.stringify(lines)}))
        .toArray(),
  )
  if (hits.length < wanted.size) throw conflict('hit.problem.notOpen')
  const common = {
    ledgerId: ledger.id,
    unitId: ledger.unitId,
    reason,
    revision: (await lastExplanationRevision(tx.db, ledger.id)) + 1,
  }
  await hitExplanations.insertAll(
    tx,
    hits.map((hit) => ({...common, ...hit})),
  )
  await recordExplanationEvent(tx, ledger, 'explained', hits, reason)
}

type Revocation = {reason: string; together: boolean | null}

/**
 * Revokes an auditor's explanation of an item that a ledger test flagged. With `together`, also revokes the other
 * explanations that were submitted with it.
 * @throws Refusal as `lockEngagementForLedgerTests` does; conflict if already revoked
 */
export async function revokeExplanation(tx: Tx, ledger: LedgerTable, id: string, {reason, together}: Revocation) {
  await lockEngagementForLedgerTests(tx, ledger)
  const rows = (await listExplanationBatch(tx.db, ledger.id, id)).filter(
    (row) => row.revokedIn === null && (together || row.id === id),
  )
  if (!rows.some((row) => row.id === id)) throw conflict('hit.problem.revoked')
  const revokedIn = (await lastExplanationRevision(tx.db, ledger.id)) + 1
  for (const row of rows) await hitExplanations.update(tx, row, {revokedIn})
  await recordExplanationEvent(tx, ledger, 'reopened', rows, reason)
}
