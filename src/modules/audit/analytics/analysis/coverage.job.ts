import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {ledgers} from '../ledger/ledger.store.ts'
import {getLedgerKindAndFields} from './book.store.ts'
import {calculateAnalysisCoverage} from './coverage.ts'
import {loadColumnsForAnalyses} from './outcome.ts'
import {ledgerResultRows, ledgerResultsByIds, listResultsWithoutCoverage} from './result.store.ts'
import {parseAnalysisQuery} from './result.ts'

/**
 * Backfills the tested and skipped row counts of results from earlier releases. Ledger rows and test parameters never
 * change, so the counts are exact.
 */
export const backfillAnalysisCoverage: JobRunner = async (deps, {caller, signal}) => {
  const uncounted = await listResultsWithoutCoverage(deps.db)
  for (const [ledgerId, own] of Map.groupBy(uncounted, ({ledgerId}) => ledgerId)) {
    if (signal.aborted) return null
    const ledger = await ledgers.one(deps.db, caller.ability, ledgerId)
    if (!ledger) continue
    const book = await loadColumnsForAnalyses(
      deps.db,
      ledger,
      own.map((row) => ({...parseAnalysisQuery(row), isEarlier: true})),
    )
    const counted = new Map(
      own.map((row) => [
        row.id,
        JSON.stringify(calculateAnalysisCoverage(book, getLedgerKindAndFields(ledger), parseAnalysisQuery(row))),
      ]),
    )
    await transact(deps, caller, async (tx) => {
      for (const row of await ledgerResultsByIds(tx.db, [...counted.keys()]))
        await ledgerResultRows.update(tx, row, {coverage: counted.get(row.id) ?? null})
      ledgerResultRows.tell(tx, {ledgerId, unitId: ledger.unitId}, 'counted')
    })
  }
  return {results: uncounted.length}
}
