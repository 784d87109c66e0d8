// Commits large transactions of the embedded database, with the slow parts done in other threads.
import {once} from 'node:events'
import {open} from 'node:fs/promises'
import type {DatabaseSync} from 'node:sqlite'
import {Worker} from 'node:worker_threads'

const checkpointPages = 1000

/** Copies the write-ahead log into the database file. If that fails, the next commit does it. */
const checkpointInWorker = (file: string): Promise<unknown> =>
  once(new Worker(new URL('./checkpoint.worker.ts', import.meta.url), {workerData: file}), 'exit').catch(() => {})

/**
 * Creates the functions that commit a large transaction without blocking the main thread for long. `commit` syncs the
 * written data to disk, commits, and then starts a checkpoint (copying the write-ahead log into the database file) in a
 * worker. Automatic checkpoints are suspended until the worker finishes. `settled` resolves when no checkpoint is
 * running.
 */
export function createLargeTransactionCommitter(db: DatabaseSync, file: string, beforeCommit: () => void) {
  let last = Promise.resolve()
  const checkpointNext = async (before: Promise<void>) => {
    await before
    await checkpointInWorker(file)
    db.exec(`PRAGMA wal_autocheckpoint = ${checkpointPages}`)
  }
  return {
    async commit(): Promise<void> {
      const log = await open(`${file}-wal`, 'r+')
      await log.datasync().finally(() => log.close())
      db.exec('PRAGMA wal_autocheckpoint = 0')
      try {
        beforeCommit()
        db.exec('commit')
      } finally {
        last = checkpointNext(last)
      }
    },
    settled: () => last,
  }
}
