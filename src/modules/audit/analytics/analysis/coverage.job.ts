import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {ledgers} from '../ledger/ledger.store.ts'
import {shapeOf} from './book.store.ts'
import {coverageIn} from './coverage.ts'
import {bookFor} from './outcome.ts'
import {results, resultsById, uncountedResults} from './result.store.ts'
import {analysisQueryOf} from './result.ts'

/**
 * Backfills the tested and skipped row counts of results from earlier releases. Ledger rows and test parameters never
 * change, so the counts are exact.
 */
export const countCoverage: JobRunner = async (deps, {caller, signal}) => {
  const uncounted = await uncountedResults(deps.db)
  for (const [ledgerId, own] of Map.groupBy(uncounted, ({ledgerId}) => ledgerId)) {
    if (signal.aborted) return null
    const ledger = await ledgers.one(deps.db, caller.ability, ledgerId)
    if (!ledger) continue
    const book = await bookFor(
      deps.db,
      ledger,
      own.map((row) => ({...analysisQueryOf(row), isEarlier: true})),
    )
    const counted = new Map(
      own.map((row) => [row.id, JSON.stringify(coverageIn(book, shapeOf(ledger), analysisQueryOf(row)))]),
    )
    await transact(deps, caller, async (tx) => {
      for (const row of await resultsById(tx.db, [...counted.keys()]))
        await results.update(tx, row, {coverage: counted.get(row.id) ?? null})
      results.tell(tx, {ledgerId, unitId: ledger.unitId}, 'counted')
    })
  }
  return {results: uncounted.length}
}
