// Ranks a ledger's rows by how many audit tests flagged them, using each test's latest run. A flag that an auditor has
// explained does not count.
import {type Reader, yieldToEventLoop} from '#core'
import type {LedgerTable} from '../ledger/tables.ts'
import {applyExplanationsToResults, iterateUnexplainedRowGroups} from './explanation.ts'
import {listNumberedHitsWithExplanations, type NumberedLedgerHit} from './hits.page.ts'
import {ledgerResultsByIds, listLedgerResults} from './result.store.ts'
import {latestTestResults, type ResultWithExplanations} from './result.ts'
import {loadRowAmounts} from './row-amounts.ts'

/**
 * Returns whether a test is used when ledger rows are ranked by how many tests they fail. The test for gaps in document
 * numbers is not, because the rows that it flags are only the neighbours of a missing number.
 */
export const isTestUsedInRowRanking = ({kind}: {kind: string}): boolean => kind !== 'gaps'

/** With `beforeId`, only the tests that were run before the record with that ID was created count. */
export async function loadResultsForRowRanking(
  db: Reader,
  ledger: LedgerTable,
  beforeId?: string,
): Promise<ResultWithExplanations[]> {
  const all = await listLedgerResults(db, ledger.id)
  const ids = latestTestResults(all.filter(({id}) => !beforeId || id < beforeId))
    .filter(isTestUsedInRowRanking)
    .map(({id}) => id)
  return applyExplanationsToResults(db, ledger, latestTestResults(await ledgerResultsByIds(db, ids)))
}

export type LedgerRowRanking = Awaited<ReturnType<typeof rankLedgerRows>>

/**
 * Ranks a ledger's rows. `lines` is ordered by the number of failed tests and then by amount, both descending.
 * `counts[n]` is the number of rows that fail n tests.
 */
export async function rankLedgerRows(db: Reader, ledger: LedgerTable, beforeId?: string) {
  const results = await loadResultsForRowRanking(db, ledger, beforeId)
  const scores = new Uint8Array((ledger.rowCount ?? 0) + 1)
  const tests: ReturnType<typeof addResultScores>[] = []
  for (const result of results.filter(({hitCount}) => hitCount)) {
    tests.push(addResultScores(result, scores))
    await yieldToEventLoop()
  }
  const order = tests.length > 0 ? (await loadRowAmounts(db, ledger)).largestFirst : []
  const counts = new Array<number>(tests.length + 1).fill(0)
  for (const line of order) counts[scores[line]!]! += 1
  const starts = counts.map((_, score) => counts.slice(score + 1).reduce((sum, count) => sum + count, 0))
  const lines = new Int32Array(starts[0]!)
  for (const line of order) if (scores[line]) lines[starts[scores[line]!]!++] = line
  const failuresOf = (line: number) =>
    tests.filter(({fails}) => fails(line)).map(({result, hitOf}) => ({result, hit: hitOf(line)}))
  return {results, lines, counts, failuresOf}
}

/**
 * Adds one point in `scores` to each ledger row that this test flagged, unless an auditor has explained the flag.
 * Returns two functions that take a row number. `fails` says whether the row got a point, and `hitOf` returns the
 * details of the flag if they were stored.
 */
function addResultScores(result: ResultWithExplanations, scores: Uint8Array) {
  const bits = new Uint8Array((scores.length >> 3) + 1)
  const fails = (line: number) => (bits[line >> 3]! & (1 << (line & 7))) !== 0
  for (const lines of iterateUnexplainedRowGroups(result))
    for (const line of lines) {
      if (!fails(line)) scores[line]! += 1
      bits[line >> 3]! |= 1 << (line & 7)
    }
  let stored: Map<number, NumberedLedgerHit> | undefined
  const hitOf = (line: number) => {
    stored ??= new Map(
      listNumberedHitsWithExplanations(result).flatMap((hit) =>
        hit.explanation ? [] : hit.lines.map((each) => [each, hit] as const),
      ),
    )
    return stored.get(line)
  }
  return {result, fails, hitOf}
}
