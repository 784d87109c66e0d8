// Lets changes that are made at the same time share one commit, so that the disk has to sync only once for all of them.
import type {DatabaseSync} from 'node:sqlite'
import {setTimeout as pause} from 'node:timers/promises'

/**
 * A transaction that changed more rows than this is committed with `commitLarge`, which does the slow disk work in
 * other threads. A normal commit would block all requests for seconds.
 */
const largeCommitRows = 5000

const maxTransactionsPerCommit = 16

/** How long a transaction waits for its turn to write before it fails as busy. */
const writeTimeoutMs = 10_000

const isLocked = (error: unknown): boolean => ((error as {errcode?: number}).errcode ?? 0) % 256 === 5

/** Retries while another process holds the write lock, without blocking the event loop. @throws the last error */
async function retryWhileLocked<T>(since: number, act: () => T): Promise<T> {
  for (;;) {
    try {
      return act()
    } catch (error) {
      if (!isLocked(error) || Date.now() - since > writeTimeoutMs) throw error
    }
    await pause(10 + 20 * Math.random())
  }
}

type Waiter = {resolve: () => void; reject: (error: unknown) => void}

/**
 * The error for a transaction that was rolled back because another in its shared commit failed. It has SQLite's busy
 * code, so the transaction is retried.
 */
const sharedRollbackError = () => Object.assign(new Error('undone together with another change'), {errcode: 5})

/** A queue that lets one caller through at a time, in order, without blocking the event loop. */
function createWriteQueue() {
  let last: Promise<void> = Promise.resolve()
  let waiting = 0
  let isTaken = false
  async function take(): Promise<() => void> {
    const before = last
    let next = () => {}
    last = new Promise((resolve) => {
      next = resolve
    })
    waiting++
    await before
    waiting--
    isTaken = true
    let isOver = false
    return () => {
      if (isOver) return
      isOver = true
      isTaken = false
      next()
    }
  }
  return {
    awaited: () => waiting > 0,
    take,
    /**
     * Waits for the write lock like `take`, but gives up after a timeout.
     * @param instead runs when the lock finally becomes free, if the caller has given up by then
     * @throws SQLite's busy error if an earlier transaction, such as a large import, takes too long
     */
    async takeSoon(instead: () => Promise<void>): Promise<() => void> {
      if (!isTaken && waiting === 0) return take()
      const turn = take()
      let timer: NodeJS.Timeout | undefined
      const tooLate = new Promise<null>((resolve) => {
        timer = setTimeout(resolve, writeTimeoutMs, null)
      })
      const free = await Promise.race([turn, tooLate]).finally(() => clearTimeout(timer))
      if (free) return free
      void turn.then((release) => instead().finally(release))
      throw Object.assign(new Error('another change takes too long'), {errcode: 5})
    },
  }
}

/**
 * Implements group commit on SQLite's single writing connection. If other transactions are queued when a transaction
 * finishes, its commit is postponed and shared with theirs. A failed transaction is rolled back to its savepoint
 * without affecting the others. `commitLarge` is used for commits of many rows, so that requests are not blocked.
 */
export function createGroupCommitter(db: DatabaseSync, commitLarge: () => Promise<void>, beforeCommit: () => void) {
  const queue = createWriteQueue()
  let release = () => {}
  let finished: Waiter[] = []
  let rows = 0

  async function commitAll(): Promise<void> {
    const all = finished
    finished = []
    try {
      if (rows > largeCommitRows) await commitLarge()
      else {
        beforeCommit()
        db.exec('commit')
      }
      for (const {resolve} of all) resolve()
    } catch (error) {
      if (db.isTransaction) db.exec('rollback')
      for (const {reject} of all) reject(error)
    }
    rows = 0
  }

  /**
   * Commits the transactions that are waiting for a group commit. Does nothing if another transaction is queued,
   * because that transaction will commit them.
   */
  async function commitLeft(): Promise<void> {
    if (finished.length > 0 && !queue.awaited()) await commitAll()
  }

  /**
   * Rejects all finished but uncommitted transactions as busy, so that they are retried. Needed after faults such as a
   * full disk, which roll back everything uncommitted.
   */
  function rejectUncommitted(): void {
    for (const {reject} of finished) reject(sharedRollbackError())
    finished = []
    rows = 0
  }

  return {
    async begin(): Promise<void> {
      const since = Date.now()
      const free = await queue.takeSoon(commitLeft)
      try {
        if (finished.length > 0) db.exec('savepoint change')
        else await retryWhileLocked(since, () => db.exec('begin immediate'))
      } catch (error) {
        free()
        throw error
      }
      release = free
    },

    /** Resolves when the change is safely on the disk. */
    async commit(changed: number): Promise<void> {
      const free = release
      try {
        if (!db.isTransaction) {
          rejectUncommitted()
          throw sharedRollbackError()
        }
        if (finished.length > 0) db.exec('release change')
        rows += changed
        const committed = new Promise<void>((resolve, reject) => finished.push({resolve, reject}))
        if (!queue.awaited() || finished.length === maxTransactionsPerCommit || rows > largeCommitRows)
          await commitAll()
        free()
        await committed
      } finally {
        free()
      }
    },

    async rollback(): Promise<void> {
      try {
        if (!db.isTransaction) rejectUncommitted()
        else if (finished.length === 0) db.exec('rollback')
        else {
          db.exec('rollback to change; release change')
          await commitLeft()
        }
      } finally {
        release()
      }
    },

    /**
     * Runs one SQL statement outside any transaction, so that it commits by itself. Transactions that are waiting for a
     * group commit are committed first.
     */
    async alone<T>(act: () => T): Promise<T> {
      const since = Date.now()
      const free = await queue.take()
      try {
        if (finished.length > 0) await commitAll()
        beforeCommit()
        return await retryWhileLocked(since, act)
      } finally {
        free()
      }
    },
  }
}
