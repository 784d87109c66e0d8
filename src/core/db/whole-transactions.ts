// A transaction is written whole or not at all. After some errors, such as a deadlock or a full disk, the database has
// undone it by itself, and would write every further statement alone.
import type {DatabaseConnection, Dialect, Driver} from 'kysely'

type TrackedConnection = DatabaseConnection & {inner: DatabaseConnection; isOpen: boolean; lost: unknown}

/**
 * After an error in a transaction, every further statement of it and its commit fail with that same error.
 * @param isMinor errors that leave the transaction as it was, so that the program may go on
 */
export const wholeTransactions = (dialect: Dialect, isMinor: (error: unknown) => boolean): Dialect => ({
  createAdapter: () => dialect.createAdapter(),
  createQueryCompiler: () => dialect.createQueryCompiler(),
  createIntrospector: (db) => dialect.createIntrospector(db),
  createDriver: () => guarded(dialect.createDriver(), isMinor),
})

function guarded(driver: Driver, isMinor: (error: unknown) => boolean): Driver {
  const cache = new WeakMap<DatabaseConnection, TrackedConnection>()
  const hold = (inner: DatabaseConnection): TrackedConnection => {
    const tracked: TrackedConnection = {
      inner,
      isOpen: false,
      lost: null,
      async executeQuery(...args) {
        if (tracked.lost) throw tracked.lost
        try {
          return await inner.executeQuery(...args)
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
      Object.assign(tracked, {isOpen: true, lost: null})
    },
    async commitTransaction(connection) {
      const tracked = connection as TrackedConnection
      if (tracked.lost) throw tracked.lost
      await driver.commitTransaction(tracked.inner)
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
