import type {ExecutionContext} from 'ava'
import {sql} from 'kysely'
import type {Deps} from '#core'
import {openDatabase, pendingMigrations} from '#core'
import {isDatabaseServer} from '#core/db/dialect.ts'
import {emptyDatabaseUrl} from '../database.ts'

/**
 * Simulates a power cut. While `act` runs, the named migration fails after its last statement, just before it is
 * recorded as done.
 */
export async function withInterruptedMigration<T>(
  db: Deps['db'],
  migration: string,
  act: () => Promise<T>,
): Promise<T> {
  const body = isDatabaseServer(db)
    ? `if new.name = '${migration}' then signal sqlstate '45000' set message_text = 'power cut'; end if`
    : `when new.name = '${migration}' begin select raise(abort, 'power cut'); end`
  await sql.raw(`create trigger interruption before insert on kysely_migration for each row ${body}`).execute(db)
  return act().finally(() => sql`drop trigger interruption`.execute(db))
}

export const listPendingMigrationsBefore = async (db: Deps['db'], end: string) =>
  (await pendingMigrations(db)).filter((name) => name < end)

export async function openUnmigratedDatabase(t: ExecutionContext) {
  const db = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => db.destroy())
  await sql`create table kysely_migration (name varchar(255) primary key, timestamp varchar(255))`.execute(db)
  return db
}
