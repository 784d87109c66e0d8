// Runs ledger tests and samples and totals their hits. If a test flags very many rows, only the most significant hits
// are stored in full.

import {type Reader, yieldToEventLoop} from '#core'
import type {LedgerTable} from '../ledger/tables.ts'
import {
  type AnalysisQuery,
  type Coverage,
  type Found,
  isSample,
  type ResultKind,
  type StoredHit,
  type Summary,
  type Terms,
  testGroups,
} from './analysis.ts'
import {amountAtIssue, measures} from './at-issue.ts'
import {readBook, shapeOf} from './book.store.ts'
import {amountField, type Book, type Column, releaseBook, sizeOf} from './book.ts'
import {coverageIn} from './coverage.ts'
import {ledgerTests} from './ledger-tests.ts'
import {hitPacker} from './packed-hits.ts'
import {drawFrom} from './samples.ts'

export const maxStoredRows = 5000
const maxStoredPerHit = 500
const hitsATime = 5000

export type Outcome = {
  hitCount: number
  rowCount: number
  amount: number | null
  summary: Summary
  hits: StoredHit[]
  packedHits: string | null
  coverage: Coverage
}

/** Loads all columns that the given tests and samples need, in one pass over the ledger. */
export function bookFor(
  db: Reader,
  ledger: LedgerTable,
  queries: readonly AnalysisQuery[],
  step?: (share: number) => void,
) {
  const shape = shapeOf(ledger)
  const amount: Column[] = shape.fields.includes(amountField(shape)) ? ['amount'] : []
  const isEarlier = queries.some((query) => query.isEarlier)
  const tests = queries.flatMap(({kind}) => (isSample(kind) ? [] : ledgerTests[kind]))
  const reads = tests.flatMap(({reads, consults = []}) => (isEarlier ? reads : [...reads, ...consults]))
  return readBook(db, ledger, [...new Set([...amount, ...reads])], step, !isEarlier)
}

export const findIn = async (book: Book, {kind, parameters}: AnalysisQuery): Promise<Found> =>
  isSample(kind) ? drawFrom(book, kind, parameters as Terms) : ledgerTests[kind].find(book, parameters as Terms)

/** The approximate fraction of the run time spent loading the ledger, for progress reporting. */
const reading = 0.7

/**
 * Runs the tests and samples and returns their outcomes in the same order. `onProgress` receives the fraction done, and
 * may throw to cancel.
 */
export async function outcomesOf(
  db: Reader,
  ledger: LedgerTable,
  queries: readonly AnalysisQuery[],
  step: (share: number) => void = () => {},
): Promise<Outcome[]> {
  const outcomes: Outcome[] = []
  let done = 0
  // Procurement tests load their columns separately, because loading all columns together takes a third more memory.
  for (const group of Map.groupBy(queries, ({kind}) => testGroups.procurement.some((it) => it === kind)).values()) {
    const book = await bookFor(db, ledger, group, (share) =>
      step((done + share * reading * group.length) / queries.length),
    )
    done += reading * group.length
    for (const each of group) {
      const found = await counted(book, each.kind, await findIn(book, each))
      outcomes[queries.indexOf(each)] = {...found, coverage: coverageIn(book, shapeOf(ledger), each)}
      done += 1 - reading
      step(Math.min(1, done / queries.length))
      await yieldToEventLoop()
    }
    releaseBook(book)
  }
  return outcomes
}

/** Whether every hit is stored with all its rows. */
export const isWhole = ({hitCount}: {hitCount: number | null}, hits: readonly StoredHit[]): boolean =>
  hits.length === hitCount && hits.every(({lines, count}) => lines.length === count)

export async function counted(
  book: Book,
  kind: ResultKind,
  {hits, ...summary}: Found,
): Promise<Omit<Outcome, 'coverage'>> {
  const isSummed = book.amount.length > 0 && (isSample(kind) || !ledgerTests[kind].unsummed)
  const seen = new Uint8Array(book.count + 1)
  const all = {hitCount: 0, rowCount: 0, amount: 0}
  const packer = hitPacker()
  let topHits: StoredHit[] = []
  /** The cut-off hit. Hits that rank below it cannot be among those stored. */
  let least: StoredHit | undefined
  for (const {lines, note, grade = 0} of hits) {
    packer.add(lines)
    let amount = 0
    for (const line of lines) {
      const size = isSummed ? sizeOf(book, line) : 0
      amount += size
      if (seen[line]) continue
      seen[line] = 1
      all.rowCount += 1
      all.amount += size
    }
    if (measures[kind])
      summary.atIssue = (summary.atIssue ?? 0) + amountAtIssue(kind, {amount, count: lines.length, ...(note && {note})})
    if (!least || byWeight({grade, amount}, least) <= 0) {
      const first = Iterator.from(lines).take(maxStoredPerHit).toArray()
      topHits.push({lines: first, count: lines.length, amount, ...(note && {note}), ...(grade > 0 && {grade})})
    }
    if (++all.hitCount % hitsATime > 0) continue
    const fewer = largest(topHits)
    if (fewer.length < topHits.length) least = topHits[fewer.length]
    topHits = topHits.slice(0, fewer.length + 1)
    await yieldToEventLoop()
  }
  const amount = isSummed && Number.isSafeInteger(all.amount) ? all.amount : null
  const stored = isSample(kind) ? topHits : largest(topHits)
  return {...all, amount, summary, hits: stored, packedHits: isWhole(all, stored) ? null : await packer.packed()}
}

type Weight = Pick<StoredHit, 'grade' | 'amount'>
const byWeight = (a: Weight, b: Weight): number => (a.grade ?? 0) - (b.grade ?? 0) || b.amount - a.amount

/** Sorts hits by significance in place, and returns as many as fit within `maxStoredRows`. */
function largest(hits: StoredHit[]): StoredHit[] {
  hits.sort((a, b) => byWeight(a, b) || (a.lines[0] ?? 0) - (b.lines[0] ?? 0))
  let rows = 0
  return hits.filter(({lines}) => {
    rows += lines.length
    return rows <= maxStoredRows
  })
}
