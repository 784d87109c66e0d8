// Detects another server on the same database file. The operating system releases the lock however a server ends.

import {DatabaseSync} from 'node:sqlite'
import {isLockConflictError} from '../dialect.ts'

const openLocks: DatabaseSync[] = []

/** Takes an exclusive lock on a file beside a `sqlite:` database; false if a running server holds it. */
export function tryAcquireServerLock(url: string): boolean {
  if (!url.startsWith('sqlite:')) return true
  try {
    openLocks.push(lockFile(`${url.slice('sqlite:'.length)}-server`))
    return true
  } catch (error) {
    return !isLockConflictError(error)
  }
}

/**
 * Locks a file until the returned connection is closed.
 * @throws SQLite's busy error if the file is already locked
 */
export function lockFile(file: string): DatabaseSync {
  const lock = new DatabaseSync(file)
  try {
    lock.exec('pragma journal_mode = memory; begin exclusive')
    return lock
  } catch (error) {
    lock.close()
    throw error
  }
}
