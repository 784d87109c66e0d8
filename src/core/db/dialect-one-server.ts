// Detects another server on the same database file. The operating system releases the lock however a server ends.
import {DatabaseSync} from 'node:sqlite'

const openLocks: DatabaseSync[] = []

/** Takes an exclusive lock on a file beside a `sqlite:` database; false if a running server holds it. */
export function isOnlyServer(url: string): boolean {
  if (!url.startsWith('sqlite:')) return true
  const lock = new DatabaseSync(`${url.slice('sqlite:'.length)}-server`)
  try {
    lock.exec('pragma journal_mode = memory; begin exclusive')
  } catch {
    lock.close()
    return false
  }
  openLocks.push(lock)
  return true
}
