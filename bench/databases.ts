// Creates databases for measurements, fills them, and removes them afterwards.
import {existsSync, mkdtempSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {type Kysely, sql} from 'kysely'
import {type Database, migrate, openDatabase} from '#core'
import {hashToken} from '#lib'
import {sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import {freshDatabaseUrl} from '../test/support/database.ts'
import {updateStatistics} from './copy-rows.ts'

/** Fills an empty, migrated database. @returns the session cookie for the requests */
export type DatabaseFiller = (db: Kysely<Database>) => Promise<string>

/**
 * A filled database. `cookies` holds one session of the same account for each connection, to simulate that many users.
 */
export type FilledDatabase = {url: string; cookies: [string, ...string[]]}

export const benchConnectionCount = 16

async function createMoreSessions(db: Kysely<Database>, cookie: string): Promise<FilledDatabase['cookies']> {
  const tokenHash = hashToken(cookie.slice(cookie.indexOf('=') + 1))
  const {accountId} = await db
    .selectFrom('session')
    .select('accountId')
    .where('tokenHash', '=', tokenHash)
    .executeTakeFirstOrThrow()
  const cookies: FilledDatabase['cookies'] = [cookie]
  const now = new Date().toISOString()
  while (cookies.length < benchConnectionCount)
    cookies.push(`${sessionCookie}=${await openSession(db, {accountId, now, address: '127.0.0.1', agent: 'bench'})}`)
  return cookies
}

async function migrateAndFill(url: string, fill: DatabaseFiller, tables: string[]): Promise<FilledDatabase> {
  const db = openDatabase(url)
  try {
    await migrate(db)
    const cookie = await fill(db)
    await updateStatistics(db, ...tables)
    return {url, cookies: await createMoreSessions(db, cookie)}
  } finally {
    await db.destroy()
  }
}

/** Fills a temporary embedded database, in memory if possible, and runs `use` on it. */
export async function withEmbeddedBenchDatabase<T>(
  fill: DatabaseFiller,
  use: (on: FilledDatabase) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'mukda-bench-'))
  try {
    return await use(await migrateAndFill(`sqlite:${join(folder, 'bench.db')}`, fill, []))
  } finally {
    rmSync(folder, {recursive: true, force: true})
  }
}

/**
 * Creates and fills a temporary database on a database server, and runs `use` on it. The query planner's statistics for
 * `tables` are updated first, as a long-running server would do automatically.
 */
export async function onServer<T>(
  path: string,
  tables: string[],
  fill: DatabaseFiller,
  use: (on: FilledDatabase) => Promise<T>,
): Promise<T> {
  const name = `bench_${process.pid}`
  const admin = openDatabase(`${path}/mysql`)
  try {
    await sql.raw(`create database ${name} character set utf8mb4 collate utf8mb4_bin`).execute(admin)
    return await use(await migrateAndFill(`${path}/${name}`, fill, tables))
  } finally {
    await sql.raw(`drop database if exists ${name}`).execute(admin)
    await admin.destroy()
  }
}

/** A file in `folder`, or a database on the server that `npm run bench -- --mariadb` has started. */
export const createBenchDatabaseUrl = async (folder: string): Promise<string> =>
  process.env.TEST_DATABASE_SERVER ? freshDatabaseUrl() : `sqlite:${join(folder, 'bench.db')}`
