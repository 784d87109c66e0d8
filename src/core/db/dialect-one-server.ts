// Tells whether another server works with the same file. The system gives the lock back however a server ends.
import {DatabaseSync} from 'node:sqlite'

const held: DatabaseSync[] = []

/** Takes the only place beside the file of a `sqlite:` address; false if a running server has it. */
export function isOnlyServer(url: string): boolean {
  if (!url.startsWith('sqlite:')) return true
  const lock = new DatabaseSync(`${url.slice('sqlite:'.length)}-server`)
  try {
    lock.exec('pragma journal_mode = memory; begin exclusive')
  } catch {
    lock.close()
    return false
  }
  held.push(lock)
  return true
}
