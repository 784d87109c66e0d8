import type {DatabaseSync} from 'node:sqlite'

/**
 * Lets queries that follow each other without waiting for anything share one view of the data, because opening a view
 * takes longer than most queries. Close it right before every commit, so that later queries see what was committed and
 * the log can be carried over.
 */
export function sharedView(db: DatabaseSync) {
  const begin = db.prepare('begin')
  const end = db.prepare('commit')
  let isOpen = false
  function close(): void {
    if (!isOpen) return
    isOpen = false
    // a fault of the disk ends a transaction by itself
    if (db.isTransaction) end.run()
  }
  return {
    open(): void {
      if (isOpen) return
      begin.run()
      isOpen = true
      // runs as soon as nothing is left to do at once, so that no news from another program can come before it
      process.nextTick(close)
    },
    close,
  }
}
