// Runs ledger tests and samples and totals their hits. If a test flags very many rows, only the most significant hits
// are stored in full.

import {type Reader, yieldToEventLoop} from '#core'
import type {LedgerTable} from '../ledger/tables.ts'
import {
  type AnalysisCoverage,
  type AnalysisParameters,
  type AnalysisQuery,
  type AnalysisSummary,
  isSampleKind,
  type LedgerAnalysisKind,
  type LedgerTestOutput,
  ledgerTestGroups,
  type StoredLedgerHit,
} from './analysis.ts'
import {calculateQuestionedAmount, questionedAmountBasisByTest} from './at-issue.ts'
import {getLedgerKindAndFields, loadNumericLedger} from './book.store.ts'
import {
  absoluteRowAmount,
  getLedgerAmountField,
  type NumericLedger,
  type NumericLedgerColumn,
  releaseNumericLedger,
} from './book.ts'
import {calculateAnalysisCoverage} from './coverage.ts'
import {ledgerTests} from './ledger-tests.ts'
import {createHitPacker} from './packed-hits.ts'
import {drawLedgerSample} from './samples.ts'

export const maxStoredAnalysisRows = 5000
const maxStoredPerHit = 500
const hitBatchSize = 5000

export type AnalysisOutcome = {
  hitCount: number
  rowCount: number
  amount: number | null
  summary: AnalysisSummary
  hits: StoredLedgerHit[]
  packedHits: string | null
  coverage: AnalysisCoverage
}

/** Loads all columns that the given tests and samples need, in one pass over the ledger. */
export function loadColumnsForAnalyses(
  db: Reader,
  ledger: LedgerTable,
  queries: readonly AnalysisQuery[],
  onProgress?: (share: number) => void,
) {
  const shape = getLedgerKindAndFields(ledger)
  const amount: NumericLedgerColumn[] = shape.fields.includes(getLedgerAmountField(shape)) ? ['amount'] : []
  const isEarlier = queries.some((query) => query.isEarlier)
  const tests = queries.flatMap(({kind}) => (isSampleKind(kind) ? [] : ledgerTests[kind]))
  const reads = tests.flatMap(({reads, consults = []}) => (isEarlier ? reads : [...reads, ...consults]))
  return loadNumericLedger(db, ledger, [...new Set([...amount, ...reads])], onProgress, !isEarlier)
}

export const runAnalysisQuery = async (
  book: NumericLedger,
  {kind, parameters}: AnalysisQuery,
): Promise<LedgerTestOutput> =>
  isSampleKind(kind)
    ? drawLedgerSample(book, kind, parameters as AnalysisParameters)
    : ledgerTests[kind].find(book, parameters as AnalysisParameters)

/** The approximate fraction of the run time spent loading the ledger, for progress reporting. */
const loadingTimeShare = 0.7

/**
 * Runs the tests and samples and returns their outcomes in the same order. `onProgress` receives the fraction done, and
 * may throw to cancel.
 */
export async function runLedgerAnalyses(
  db: Reader,
  ledger: LedgerTable,
  queries: readonly AnalysisQuery[],
  onProgress: (share: number) => void = () => {},
): Promise<AnalysisOutcome[]> {
  const outcomes: AnalysisOutcome[] = []
  let done = 0
  // Procurement tests load their columns separately, because loading all columns together takes a third more memory.
  for (const group of Map.groupBy(queries, ({kind}) =>
    ledgerTestGroups.procurement.some((it) => it === kind),
  ).values()) {
    const book = await loadColumnsForAnalyses(db, ledger, group, (share) =>
      onProgress((done + share * loadingTimeShare * group.length) / queries.length),
    )
    done += loadingTimeShare * group.length
    for (const each of group) {
      const found = await summariseHits(book, each.kind, await runAnalysisQuery(book, each))
      outcomes[queries.indexOf(each)] = {
        ...found,
        coverage: calculateAnalysisCoverage(book, getLedgerKindAndFields(ledger), each),
      }
      done += 1 - loadingTimeShare
      onProgress(Math.min(1, done / queries.length))
      await yieldToEventLoop()
    }
    releaseNumericLedger(book)
  }
  return outcomes
}

/** Returns whether the stored result is complete: it holds every item that the test flagged, each with all its rows. */
export const areAllHitsStored = ({hitCount}: {hitCount: number | null}, hits: readonly StoredLedgerHit[]): boolean =>
  hits.length === hitCount && hits.every(({lines, count}) => lines.length === count)

export async function summariseHits(
  book: NumericLedger,
  kind: LedgerAnalysisKind,
  {hits, ...summary}: LedgerTestOutput,
): Promise<Omit<AnalysisOutcome, 'coverage'>> {
  const isSummed = book.amount.length > 0 && (isSampleKind(kind) || !ledgerTests[kind].unsummed)
  const seen = new Uint8Array(book.count + 1)
  const all = {hitCount: 0, rowCount: 0, amount: 0}
  const packer = createHitPacker()
  let topHits: StoredLedgerHit[] = []
  /** Only the most significant flagged items are stored. Any item that ranks below this one cannot be among them. */
  let cutOff: StoredLedgerHit | undefined
  for (const {lines, note, grade = 0} of hits) {
    packer.add(lines)
    let amount = 0
    for (const line of lines) {
      const size = isSummed ? absoluteRowAmount(book, line) : 0
      amount += size
      if (seen[line]) continue
      seen[line] = 1
      all.rowCount += 1
      all.amount += size
    }
    if (questionedAmountBasisByTest[kind])
      summary.atIssue =
        (summary.atIssue ?? 0) + calculateQuestionedAmount(kind, {amount, count: lines.length, ...(note && {note})})
    if (!cutOff || byWeight({grade, amount}, cutOff) <= 0) {
      const first = Iterator.from(lines).take(maxStoredPerHit).toArray()
      topHits.push({lines: first, count: lines.length, amount, ...(note && {note}), ...(grade > 0 && {grade})})
    }
    if (++all.hitCount % hitBatchSize > 0) continue
    const fewer = selectTopHits(topHits)
    if (fewer.length < topHits.length) cutOff = topHits[fewer.length]
    topHits = topHits.slice(0, fewer.length + 1)
    await yieldToEventLoop()
  }
  const amount = isSummed && Number.isSafeInteger(all.amount) ? all.amount : null
  const stored = isSampleKind(kind) ? topHits : selectTopHits(topHits)
  return {
    ...all,
    amount,
    summary,
    hits: stored,
    packedHits: areAllHitsStored(all, stored) ? null : await packer.packed(),
  }
}

type Weight = Pick<StoredLedgerHit, 'grade' | 'amount'>
const byWeight = (a: Weight, b: Weight): number => (a.grade ?? 0) - (b.grade ?? 0) || b.amount - a.amount

/** Sorts hits by significance in place, and returns as many as fit within `maxStoredAnalysisRows`. */
function selectTopHits(hits: StoredLedgerHit[]): StoredLedgerHit[] {
  hits.sort((a, b) => byWeight(a, b) || (a.lines[0] ?? 0) - (b.lines[0] ?? 0))
  let rows = 0
  return hits.filter(({lines}) => {
    rows += lines.length
    return rows <= maxStoredAnalysisRows
  })
}
