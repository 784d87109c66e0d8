import type {Deps, Tx} from '#core'
import {conflict} from '#lib'
import {selectLedgerRows} from '../ledger/ledger.store.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {lockEngagementForLedgerTests} from './analysis.actions.ts'
import {draftFindingFromResults} from './attached-results.actions.ts'
import {draftRowFindingTexts} from './finding-text.ts'
import {rankLedgerRows} from './ranking.ts'
import {listFindingsDraftedFromLedger} from './result.store.ts'

/**
 * Drafts a finding from a ledger row and all the tests that it fails.
 * @returns the finding's id
 * @throws Refusal as `lockEngagementForLedgerTests` and `addFinding` do; conflict if the row fails no test or already has a
 * finding
 */
export async function draftFindingFromRow(tx: Tx, deps: Deps, ledger: LedgerTable, line: number): Promise<string> {
  const engagement = await lockEngagementForLedgerTests(tx, ledger)
  const failures = (await rankLedgerRows(tx.db, ledger)).failuresOf(line)
  const [row] = await selectLedgerRows(tx.db, ledger.id, [line])
  if (!row || failures.length === 0) throw conflict('hit.problem.notOpen')
  if ((await listFindingsDraftedFromLedger(tx.db, ledger.id)).some((finding) => finding.line === line))
    throw conflict('hit.problem.findingAlready')
  return draftFindingFromResults(
    tx,
    deps,
    engagement,
    ledger,
    failures.map(({result}) => result.id),
    {hit: null, line},
    await draftRowFindingTexts(tx.db, ledger, row, failures),
  )
}
