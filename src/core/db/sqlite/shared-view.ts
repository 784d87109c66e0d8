import type {DatabaseSync} from 'node:sqlite'

/**
 * Lets queries in the same tick share one read transaction, because opening one takes longer than most queries. Close
 * it right before every commit, so that later queries see what was committed and the write-ahead log can be
 * checkpointed.
 */
export function createSharedReadTransaction(db: DatabaseSync) {
  const begin = db.prepare('begin')
  const end = db.prepare('commit')
  let isOpen = false
  function close(): void {
    if (!isOpen) return
    isOpen = false
    // The transaction may already have ended because of a disk fault, or because the database was closed.
    if (db.isOpen && db.isTransaction) end.run()
  }
  return {
    open(): void {
      if (isOpen) return
      begin.run()
      isOpen = true
      // Close before any I/O is handled, so that the next request sees what other processes have committed.
      process.nextTick(close)
    },
    close,
  }
}
