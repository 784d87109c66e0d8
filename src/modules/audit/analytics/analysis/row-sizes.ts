// Loads the absolute amounts of a ledger's rows, for pages that rank rows or recalculate hit totals.
import type {Reader} from '#core'
import type {LedgerTable} from '../ledger/tables.ts'
import {releaseBook, sizeOf} from './book.ts'
import {bookFor} from './outcome.ts'

type Sizes = {sizes: Float64Array; largestFirst: Int32Array}

/**
 * The amounts of the two most recently loaded ledgers, at most 12 MB. A confirmed ledger never changes, so the cache
 * needs no invalidation.
 */
let cached: (Sizes & {id: string})[] = []

export async function rowSizes(db: Reader, ledger: LedgerTable): Promise<Sizes> {
  const known = cached.find(({id}) => id === ledger.id)
  if (known) return known
  const book = await bookFor(db, ledger, [])
  const sizes = new Float64Array(book.count + 1).map((_, line) => sizeOf(book, line))
  const read = {id: ledger.id, sizes, largestFirst: await book.sorted([sizes.map((size) => -size)])}
  releaseBook(book)
  cached = [read, ...cached.slice(0, 1)]
  return read
}
