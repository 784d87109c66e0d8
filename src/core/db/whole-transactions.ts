// Keeps transactions atomic. After some errors, such as a deadlock or a full disk, the database rolls the transaction
// back by itself and would then commit each further statement separately.
import type {DatabaseConnection, Dialect, Driver} from 'kysely'
import {trackTableReads} from './cache.ts'
import {findWrittenTable} from './statement-tables.ts'
import type {TableChanges} from './table-changes.ts'

type TrackedConnection = DatabaseConnection & {
  inner: DatabaseConnection
  isOpen: boolean
  lost: unknown
  written: Set<string>
}

/**
 * Wraps a dialect so that after an error in a transaction, all its further statements and its commit fail with that
 * error. The wrapper also reports reads and writes to the cache.
 * @param isMinor identifies errors that leave the transaction intact, so that it may continue
 */
export const withAtomicTransactions = (
  dialect: Dialect,
  isMinor: (error: unknown) => boolean,
  changes: TableChanges,
): Dialect => ({
  createAdapter: () => dialect.createAdapter(),
  createQueryCompiler: () => dialect.createQueryCompiler(),
  createIntrospector: (db) => dialect.createIntrospector(db),
  createDriver: () => guardDriver(dialect.createDriver(), isMinor, changes),
})

function guardDriver(driver: Driver, isMinor: (error: unknown) => boolean, changes: TableChanges): Driver {
  const cache = new WeakMap<DatabaseConnection, TrackedConnection>()
  const hold = (inner: DatabaseConnection): TrackedConnection => {
    const tracked: TrackedConnection = {
      inner,
      isOpen: false,
      lost: null,
      written: new Set(),
      async executeQuery<R>(...args: Parameters<DatabaseConnection['executeQuery']>) {
        if (tracked.lost) throw tracked.lost
        try {
          const result = await inner.executeQuery<R>(...args)
          const [{sql}] = args
          trackTableReads(sql, result.rows)
          const table = findWrittenTable(sql, result.numAffectedRows)
          if (table && tracked.isOpen) tracked.written.add(table)
          // Ignore a failure to notify other processes' caches of this write. The write is already committed, and an
          // error would make the caller repeat it.
          else if (table) await changes.announce(inner, [table]).catch(() => {})
          return result
        } catch (error) {
          if (tracked.isOpen && !isMinor(error)) tracked.lost ??= error
          throw error
        }
      },
      streamQuery: (...args) => inner.streamQuery(...args),
    }
    return tracked
  }
  return {
    init: () => driver.init(),
    async acquireConnection() {
      const inner = await driver.acquireConnection()
      const tracked = cache.get(inner) ?? hold(inner)
      cache.set(inner, tracked)
      return tracked
    },
    async beginTransaction(connection, settings) {
      const tracked = connection as TrackedConnection
      await driver.beginTransaction(tracked.inner, settings)
      Object.assign(tracked, {isOpen: true, lost: null, written: new Set()})
    },
    async commitTransaction(connection) {
      const tracked = connection as TrackedConnection
      if (tracked.lost) throw tracked.lost
      const commit = () => driver.commitTransaction(tracked.inner)
      await (tracked.written.size > 0 ? changes.announce(tracked.inner, tracked.written, commit) : commit())
      tracked.isOpen = false
    },
    async rollbackTransaction(connection) {
      const tracked = connection as TrackedConnection
      Object.assign(tracked, {isOpen: false, lost: null})
      await driver.rollbackTransaction(tracked.inner)
    },
    releaseConnection: (connection) => driver.releaseConnection((connection as TrackedConnection).inner),
    destroy: () => driver.destroy(),
  }
}
