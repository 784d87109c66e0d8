// Fills an empty database with rows copied from another database. No audit events are recorded, because the original
// audit trail is among the copied rows.
import {type Kysely, sql} from 'kysely'
import {insertMany} from './cached-insert.ts'
import type {Database} from './database.ts'
import {isDatabaseServer} from './dialect.ts'
import type {RawRow} from './snapshot.ts'

/** Runs `act` without foreign key checks. They are switched on again afterwards, also after an error. */
const withoutForeignKeyChecks = <Result>(
  db: Kysely<Database>,
  act: (connection: Kysely<Database>) => Promise<Result>,
): Promise<Result> =>
  db
    .withoutPlugins()
    .connection()
    .execute(async (connection) => {
      const check = (whether: 0 | 1) =>
        sql
          .raw(isDatabaseServer(db) ? `set foreign_key_checks = ${whether}` : `pragma foreign_keys = ${whether}`)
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
export const insertCopiedRows = (db: Kysely<Database>, table: string, rows: readonly RawRow[]): Promise<void> =>
  withoutForeignKeyChecks(db, (connection) =>
    connection.transaction().execute((tx) => insertMany(tx, table as 'event', rows as never)),
  )

export const dropTable = (db: Kysely<Database>, name: string) =>
  withoutForeignKeyChecks(db, (connection) => sql`drop table if exists ${sql.table(name)}`.execute(connection))
