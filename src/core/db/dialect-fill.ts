// Fills an empty database with copied rows. It records no events, because the trail is copied with them.
import {type Kysely, sql} from 'kysely'
import {insertMany} from './cached-insert.ts'
import type {Database} from './database.ts'
import {isServer} from './dialect.ts'
import type {Row} from './dialect-snapshot.ts'

/** Runs `act` without foreign key checks. They are switched on again afterwards, also after an error. */
const unchecked = <Result>(
  db: Kysely<Database>,
  act: (connection: Kysely<Database>) => Promise<Result>,
): Promise<Result> =>
  db
    .withoutPlugins()
    .connection()
    .execute(async (connection) => {
      const check = (whether: 0 | 1) =>
        sql
          .raw(isServer(db) ? `set foreign_key_checks = ${whether}` : `pragma foreign_keys = ${whether}`)
          .execute(connection)
      await check(0)
      try {
        return await act(connection)
      } finally {
        await check(1)
      }
    })

/** Runs in one transaction. Rows may come before those they refer to. `insert` takes names as in the database. */
export const fillEmptyDatabase = (
  db: Kysely<Database>,
  fill: (insert: (table: string, rows: readonly Row[]) => Promise<void>) => Promise<void>,
): Promise<void> =>
  unchecked(db, (connection) =>
    connection.transaction().execute((tx) => fill((table, rows) => insertMany(tx, table as 'event', rows as never))),
  )

/** Meant for an installation that nobody has used yet. */
export const dropTables = (db: Kysely<Database>, names: readonly string[]): Promise<void> =>
  unchecked(db, async (connection) => {
    for (const name of names) await sql`drop table if exists ${sql.table(name)}`.execute(connection)
  })
