// Fills an empty database with copied rows. It records no events, because the trail is copied with them.
import {type Kysely, sql} from 'kysely'
import {insertMany} from './cached-insert.ts'
import type {Database} from './database.ts'
import {isServer} from './dialect.ts'
import type {Row} from './snapshot.ts'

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

/**
 * Inserts copied rows in one transaction without foreign key checks, so rows may precede those they refer to. Table and
 * column names are in snake case.
 */
export const insertCopied = (db: Kysely<Database>, table: string, rows: readonly Row[]): Promise<void> =>
  unchecked(db, (connection) =>
    connection.transaction().execute((tx) => insertMany(tx, table as 'event', rows as never)),
  )

export const dropTable = (db: Kysely<Database>, name: string) =>
  unchecked(db, (connection) => sql`drop table if exists ${sql.table(name)}`.execute(connection))
