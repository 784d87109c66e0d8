import type {DatabaseSync} from 'node:sqlite'

export const usualCacheKb = 8000
const largeKb = 200_000

/**
 * With more changed rows than this, the index pages fit into the usual cache so badly that further rows keep reading
 * and writing them again. An import of 10,000 officials changes 70,000 rows.
 */
const manyRows = 50_000

/**
 * Gives a connection a larger page cache while one large transaction is open. This saves a large import a third of its
 * time.
 */
export function growingCache(db: DatabaseSync) {
  let isLarge = false
  return {
    /** Call this with the number of rows the open transaction has changed. */
    changed(rows: number): void {
      if (isLarge || rows < manyRows) return
      isLarge = true
      db.exec(`PRAGMA cache_size = -${largeKb}`)
    },
    /** Call this when the transaction is over. */
    ended(): void {
      if (!isLarge) return
      isLarge = false
      db.exec(`PRAGMA cache_size = -${usualCacheKb}; PRAGMA shrink_memory`)
    },
  }
}
