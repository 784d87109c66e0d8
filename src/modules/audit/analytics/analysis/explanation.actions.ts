import {type Tx, translator} from '#core'
import {conflict} from '#lib'
import type {LedgerTable} from '../ledger/tables.ts'
import {testedEngagement} from './analysis.actions.ts'
import {isSample} from './analysis.ts'
import {describedExplanations, type Explained, hitId} from './explanation.page.ts'
import {explanations, lastRevision, recordedWith} from './explanation.store.ts'
import {allReviewed, openHits} from './explanation.ts'
import {resultsById, resultsOf} from './result.store.ts'

async function record(tx: Tx, ledger: LedgerTable, verb: string, hits: readonly Explained[], reason: string) {
  const analysis = (await describedExplanations(tx.db, ledger, hits, {lang: 'th', t: translator('th')})).map(
    ({label}) => label,
  )
  explanations.tell(tx, {ledgerId: ledger.id, unitId: ledger.unitId}, verb, {after: {analysis}, reason})
}

/**
 * Records one explanation for several flagged items. `ids` are values returned by `hitId`.
 * @throws Refusal as `lockTestableEngagement` does; conflict if an id is not an unexplained hit of this ledger
 */
export async function explainHits(tx: Tx, ledger: LedgerTable, ids: readonly string[], reason: string): Promise<void> {
  await testedEngagement(tx, ledger)
  const named = (await resultsOf(tx.db, ledger.id)).flatMap(({id, kind}) =>
    !isSample(kind) && ids.some((each) => each.startsWith(id)) ? id : [],
  )
  const wanted = new Set(ids)
  const hits = (await allReviewed(tx.db, ledger, await resultsById(tx.db, named))).flatMap((result) =>
    openHits(result)
      .filter((lines) => wanted.has(hitId(result, {lines})))
      .map((lines) => ({kind: result.kind, hitLines: JSON.stringify(lines)}))
      .toArray(),
  )
  if (hits.length < wanted.size) throw conflict('hit.problem.notOpen')
  const common = {
    ledgerId: ledger.id,
    unitId: ledger.unitId,
    reason,
    revision: (await lastRevision(tx.db, ledger.id)) + 1,
  }
  await explanations.insertAll(
    tx,
    hits.map((hit) => ({...common, ...hit})),
  )
  await record(tx, ledger, 'explained', hits, reason)
}

type Revocation = {reason: string; together: boolean | null}

/**
 * Revokes the explanation of a hit. With `together`, also revokes the explanations recorded in the same action.
 * @throws Refusal as `lockTestableEngagement` does; conflict if already revoked
 */
export async function revokeExplanation(tx: Tx, ledger: LedgerTable, id: string, {reason, together}: Revocation) {
  await testedEngagement(tx, ledger)
  const rows = (await recordedWith(tx.db, ledger.id, id)).filter(
    (row) => row.revokedIn === null && (together || row.id === id),
  )
  if (!rows.some((row) => row.id === id)) throw conflict('hit.problem.revoked')
  const revokedIn = (await lastRevision(tx.db, ledger.id)) + 1
  for (const row of rows) await explanations.update(tx, row, {revokedIn})
  await record(tx, ledger, 'reopened', rows, reason)
}
