// Runs a migration as atomically as each database allows, and provides a lock that shows whether the migrating process
// is still alive.
import {type Kysely, sql} from 'kysely'
import type {Database} from './database.ts'
import {isDatabaseServer, isLockConflictError} from './dialect.ts'
import {findSqliteFile} from './snapshot.ts'
import {lockFile} from './sqlite/one-server.ts'

type Db = Kysely<Database>

/**
 * Runs `act` so that either all of its writes are stored or none. MariaDB and MySQL commit at every schema change, so
 * there the guarantee covers only the rows written between two schema changes, or after the last.
 */
export function migrateAtomically(db: Db, act: (db: Db) => Promise<void>): Promise<void> {
  if (!isDatabaseServer(db))
    return db.transaction().execute((tx) => {
      // A transaction that the migration opens itself joins this outer transaction.
      const transaction = () => ({execute: (inner: typeof act) => inner(tx)})
      return act(Object.assign(tx, {transaction}))
    })
  return db.connection().execute(async (connection) => {
    // Switch autocommit off instead of sending `begin`. A schema change ends a transaction opened with `begin`, whereas
    // autocommit stays off.
    await sql`set autocommit = 0`.execute(connection)
    try {
      await act(connection)
      await sql`commit`.execute(connection)
    } finally {
      await sql`rollback`.execute(connection)
      await sql`set autocommit = 1`.execute(connection)
    }
  })
}

/**
 * Acquires a file lock that is released when the process ends. Returns 'busy' if it is already taken, and null if no
 * lock is available: on a database server, or if another user owns the lock file.
 */
export async function acquireProcessLock(db: Db): Promise<{close(): void} | 'busy' | null> {
  if (isDatabaseServer(db)) return null
  try {
    return lockFile(`${await findSqliteFile(db)}-migration`)
  } catch (error) {
    return isLockConflictError(error) ? 'busy' : null
  }
}
