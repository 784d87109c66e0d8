// A transaction is written whole or not at all. After some errors, such as a deadlock or a full disk, the database has
// undone it by itself, and would write every further statement alone.
import type {DatabaseConnection, Dialect, Driver} from 'kysely'
import {noteRead} from './cache.ts'
import {tableWritten} from './statement-tables.ts'
import type {TableChanges} from './table-changes.ts'

type TrackedConnection = DatabaseConnection & {
  inner: DatabaseConnection
  isOpen: boolean
  lost: unknown
  written: Set<string>
}

/**
 * After an error in a transaction, every further statement of it and its commit fail with that same error.
 * The cache is told here of what is read and written.
 * @param isMinor errors that leave the transaction as it was, so that the program may go on
 */
export const wholeTransactions = (
  dialect: Dialect,
  isMinor: (error: unknown) => boolean,
  changes: TableChanges,
): Dialect => ({
  createAdapter: () => dialect.createAdapter(),
  createQueryCompiler: () => dialect.createQueryCompiler(),
  createIntrospector: (db) => dialect.createIntrospector(db),
  createDriver: () => guarded(dialect.createDriver(), isMinor, changes),
})

function guarded(driver: Driver, isMinor: (error: unknown) => boolean, changes: TableChanges): Driver {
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
          noteRead(sql, result.rows)
          const table = tableWritten(sql, result.numAffectedRows)
          if (table && tracked.isOpen) tracked.written.add(table)
          // the write stands, so its caller must not be made to repeat it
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
