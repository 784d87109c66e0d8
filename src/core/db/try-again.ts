// Retries a transaction that conflicted with another writer, or whose cluster node failed.
import {setTimeout as pause} from 'node:timers/promises'
import {isLockConflictError} from './dialect.ts'
import {retryDuringFailover} from './mysql/errors.ts'

/** How long a transaction is retried before the busy error is thrown. */
const retryTimeoutMs = 10_000

/**
 * Runs `act`, and retries it after a short pause if the database was busy, reported a deadlock or lost a node. A lost
 * node may already have stored a statement run outside `transact`, so such statements must be idempotent.
 * @throws any other error of `act`, or the busy error after about ten seconds
 */
export async function retryOnLockConflict<T>(act: () => Promise<T>): Promise<T> {
  const until = Date.now() + retryTimeoutMs - 100
  for (let attempt = 1; ; attempt++) {
    try {
      return await retryDuringFailover(act)
    } catch (error) {
      if (!isLockConflictError(error) || Date.now() > until) throw error
      await pause(Math.min(2 ** attempt * 5, 1000) * Math.random() + 5)
    }
  }
}
