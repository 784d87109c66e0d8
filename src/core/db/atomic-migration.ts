// How each database keeps a migration whole, and knows whether whoever began one is still alive.
import {type Kysely, sql} from 'kysely'
import type {Database} from './database.ts'
import {isBusy, isServer} from './dialect.ts'
import {fileOf} from './snapshot.ts'
import {lockFile} from './sqlite/one-server.ts'

type Db = Kysely<Database>

/**
 * Stores all that `act` does, or nothing. A server commits at each change of a table, so there this holds for the rows
 * written between two such changes, and after the last.
 */
export function atomically(db: Db, act: (db: Db) => Promise<void>): Promise<void> {
  if (!isServer(db))
    return db.transaction().execute((tx) => {
      // a migration's own transaction joins this one
      const transaction = () => ({execute: (inner: typeof act) => inner(tx)})
      return act(Object.assign(tx, {transaction}))
    })
  return db.connection().execute(async (connection) => {
    // unlike `begin`, this outlasts a change of a table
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

/** A lock that ends with its process. Null where there is none: on a server, or if its file is another user's. */
export async function processLock(db: Db): Promise<{close(): void} | 'busy' | null> {
  if (isServer(db)) return null
  try {
    return lockFile(`${await fileOf(db)}-migration`)
  } catch (error) {
    return isBusy(error) ? 'busy' : null
  }
}
