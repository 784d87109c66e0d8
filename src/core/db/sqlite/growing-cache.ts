import type {DatabaseSync} from 'node:sqlite'

export const defaultPageCacheKb = 8000
const largeKb = 200_000

/**
 * The number of changed rows at which a transaction gets the large page cache. Beyond it, index pages no longer fit the
 * default cache and are read and written repeatedly. An import of 10,000 officials changes 70,000 rows.
 */
const largeTransactionRows = 50_000

/**
 * Gives a connection a larger page cache while one large transaction is open. This saves a large import a third of its
 * time.
 */
export function createPageCacheResizer(db: DatabaseSync) {
  let isLarge = false
  return {
    /**
     * Enlarges the page cache once the open transaction has become large. Pass the number of rows that it has changed
     * so far.
     */
    changed(rows: number): void {
      if (isLarge || rows < largeTransactionRows) return
      isLarge = true
      db.exec(`PRAGMA cache_size = -${largeKb}`)
    },
    /** Call this when the transaction is over. */
    ended(): void {
      if (!isLarge) return
      isLarge = false
      db.exec(`PRAGMA cache_size = -${defaultPageCacheKb}; PRAGMA shrink_memory`)
    },
  }
}
