// Loads the absolute amounts of a ledger's rows, for pages that rank rows or recalculate hit totals.
import type {Reader} from '#core'
import type {LedgerTable} from '../ledger/tables.ts'
import {absoluteRowAmount, releaseNumericLedger} from './book.ts'
import {loadColumnsForAnalyses} from './outcome.ts'

type RowAmounts = {sizes: Float64Array; largestFirst: Int32Array}

/**
 * The amounts of the two most recently loaded ledgers, at most 12 MB. A confirmed ledger never changes, so the cache
 * needs no invalidation.
 */
let cached: (RowAmounts & {id: string})[] = []

export async function loadRowAmounts(db: Reader, ledger: LedgerTable): Promise<RowAmounts> {
  const known = cached.find(({id}) => id === ledger.id)
  if (known) return known
  const book = await loadColumnsForAnalyses(db, ledger, [])
  const sizes = new Float64Array(book.count + 1).map((_, line) => absoluteRowAmount(book, line))
  const read = {id: ledger.id, sizes, largestFirst: await book.sorted([sizes.map((size) => -size)])}
  releaseNumericLedger(book)
  cached = [read, ...cached.slice(0, 1)]
  return read
}
