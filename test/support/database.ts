import {copyFileSync, existsSync, mkdtempSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import type {ExecutionContext, TestFn} from 'ava'
import {type Kysely, sql} from 'kysely'
import {type Database, migrate, openDatabase} from '#core'
import {newId} from '#lib'
import {assertRunningInDatabaseTestFile} from '../runner/parts.ts'
import {borrowDatabase, closeIdleDatabases} from './databases/reused-database.ts'
import {removeFolder} from './system/folder.ts'

/**
 * The `mysql://` URL of the test database server, without a database name. If the test runner has not set the URL,
 * tests use an SQLite file.
 */
const server = process.env.TEST_DATABASE_SERVER
/** The database server's Unix socket. A query over the socket takes two thirds of the time of one over TCP. */
const socket = process.env.TEST_DATABASE_SOCKET
const urlOf = (name: string): string => `${server}/${name}${socket ? `?socketPath=${socket}` : ''}`

/** Declares a test that runs only on SQLite, because its result is the same on every database. */
export const onceOf = (test: TestFn): TestFn => (server ? () => {} : test.serial) as TestFn

/** Declares a test that runs only on a database server. Its file is named `*.server.db.test.ts`. */
export const onServer = (test: TestFn): TestFn => (server ? test : () => {}) as TestFn

const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'mukda-test-'))
process.on('exit', () => {
  closeIdleDatabases()
  removeFolder(folder)
})

let image: Promise<string> | undefined

/**
 * Returns the URL of an empty, migrated database for this test alone. On a database server, this empties and reuses the
 * process's schema.
 */
export async function freshDatabaseUrl(): Promise<string> {
  assertRunningInDatabaseTestFile()
  return server ? emptiedSchema() : `sqlite:${await migratedFile()}`
}

async function migratedFile(): Promise<string> {
  image ??= migratedImage()
  const file = join(folder, `${newId()}.db`)
  copyFileSync(await image, file)
  return file
}

/** The address of a database without any tables. */
export async function emptyDatabaseUrl(): Promise<string> {
  assertRunningInDatabaseTestFile()
  if (!server) return `sqlite:${join(folder, `${newId()}.db`)}`
  const name = `empty_${newId().toLowerCase()}`
  const admin = openDatabase(urlOf('mysql'))
  await sql.raw(`create database ${name} character set utf8mb4 collate utf8mb4_bin`).execute(admin)
  await admin.destroy()
  return urlOf(name)
}

/** An empty, migrated database, closed when the test ends. */
export async function freshDatabase(t: ExecutionContext): Promise<Kysely<Database>> {
  assertRunningInDatabaseTestFile()
  if (!server) {
    const [db, giveBack] = await borrowDatabase(migratedFile)
    t.teardown(giveBack)
    return db
  }
  const db = openDatabase(await emptiedSchema())
  t.teardown(() => db.destroy())
  return db
}

/** Creates the empty SQLite file that this process copies for each new database. */
async function migratedImage(): Promise<string> {
  const file = join(folder, 'image.db')
  const db = openDatabase(`sqlite:${file}`)
  await migrate(db)
  await sql`pragma wal_checkpoint(truncate)`.execute(db)
  await db.destroy()
  return file
}

let schema: Promise<string> | undefined

async function emptiedSchema(): Promise<string> {
  schema ??= newSchema()
  const url = await schema
  const db = openDatabase(url)
  await empty(db).finally(() => db.destroy())
  return url
}

/**
 * This process's slot among the runner's parallel processes. Successive processes in one slot reuse the same schema.
 */
const share = process.env.TEST_PLACE

async function newSchema(): Promise<string> {
  const name = share ? `share_${share}` : `t_${newId().toLowerCase()}`
  const admin = openDatabase(urlOf('mysql'))
  await sql.raw(`create database if not exists ${name} character set utf8mb4 collate utf8mb4_bin`).execute(admin)
  await admin.destroy()
  const db = openDatabase(urlOf(name))
  await migrate(db).finally(() => db.destroy())
  return urlOf(name)
}

type Table = {name: string; guarded: number}

let tables: Promise<Table[]> | undefined

/** All tables of the schema, and whether a trigger protects their rows. */
const tablesOf = async (db: Kysely<Database>): Promise<Table[]> => {
  const {rows} = await sql<Table>`select table_name as name, exists (select 1 from information_schema.triggers
      where event_object_schema = database() and event_object_table = table_name and event_manipulation = 'DELETE') as guarded
    from information_schema.tables
    where table_schema = database() and table_name not like 'kysely%' and table_name <> 'migration_lease'`.execute(db)
  return rows
}

/**
 * Empties all tables. Uses DELETE where possible, which is ten times faster than TRUNCATE for a few rows. Tables with
 * append-only triggers allow only TRUNCATE, which Mukda's own database user may not run.
 */
async function empty(db: Kysely<Database>) {
  await db.connection().execute(async (connection) => {
    tables ??= tablesOf(connection)
    const all = await tables
    const asked = all.map(({name}) => `select '${name}' as name from dual where exists (select 1 from ${name})`)
    const {rows} = await sql.raw<{name: string}>(asked.join(' union all ')).execute(connection)
    const filled = new Set(rows.map(({name}) => name))
    await sql`set foreign_key_checks = 0`.execute(connection)
    for (const {name, guarded} of all.filter((each) => filled.has(each.name)))
      await sql.raw(`${guarded ? 'truncate table' : 'delete from'} ${name}`).execute(connection)
    await sql`set foreign_key_checks = 1`.execute(connection)
  })
}
