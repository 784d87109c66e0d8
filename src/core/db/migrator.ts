// Brings a database up to the current schema. A lease row makes programs that start at the same time take turns, even
// on a cluster.
import {readdirSync} from 'node:fs'
import {basename, extname} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {type Kysely, sql} from 'kysely'
import type {Migration} from 'kysely/migration'
import {newId} from '#lib'
import type {Database} from './database.ts'
import {isDuplicate, isNoTable, triggerAdvice, withoutQueryTimeout} from './dialect.ts'
import {databaseVersion, unsuitable} from './dialect-measure.ts'

const leaseSeconds = 120

const folder = new URL('../../../migrations/', import.meta.url)

/**
 * Runs the migrations that are still missing: all, or the `wanted` ones for tables as an earlier version had them.
 * @returns their names @throws Error with advice if the database refuses triggers (error 1419)
 */
export async function migrate(db: Kysely<Database>, wanted?: readonly string[]): Promise<string[]> {
  const pending = await pendingMigrations(db, wanted)
  if (pending.length === 0) return []
  const why = unsuitable(await databaseVersion(db))
  if (why) throw new Error(why)
  const owner = await takeLease(db)
  try {
    const migrator = await migratorOf(db)
    const {error, results} = await withoutQueryTimeout(() => migrator.migrateTo(pending.at(-1) ?? ''))
    if (error) throw explained(error)
    return (results ?? []).map((result) => result.migrationName)
  } finally {
    await sql`delete from migration_lease where owner = ${owner}`.execute(db)
  }
}

/** A database or a backup that this version would damage. */
export class LaterVersion extends Error {}

/** The names of the migrations that this database still needs. @throws LaterVersion if one has changed it */
export async function pendingMigrations(
  db: Kysely<Database>,
  wanted: readonly string[] = migrationNames(),
): Promise<string[]> {
  const seen = await seenMigrations(db)
  const names = migrationNames()
  const unknown = [...seen, ...wanted].find((name) => !names.includes(name))
  if (unknown)
    throw new LaterVersion(
      `this database belongs to a later version (migration ${unknown}). Install that version; this one would damage the data`,
    )
  return wanted.filter((name) => !seen.includes(name))
}

/** `.ts` in the source, `.js` in the packed program. */
const ending = extname(import.meta.url)

/** The names of all migrations, from an empty database to the present one: their files without the ending. */
const migrationNames = (): string[] =>
  readdirSync(folder)
    .flatMap((file) => (/^\d{4}-/.test(file) && extname(file) === ending ? basename(file, ending) : []))
    .sort()

/**
 * The migrations that were done, in order. Reads the names directly, because the migrator would first read the columns
 * of every table on the server.
 */
export async function seenMigrations(db: Kysely<Database>): Promise<string[]> {
  try {
    const {rows} = await sql<{name: string}>`select name from kysely_migration order by name`.execute(db)
    return rows.map(({name}) => name)
  } catch (error) {
    if (isNoTable(error)) return []
    throw error
  }
}

/** Loads the migrations only now, because a database seldom needs any. */
async function migratorOf(db: Kysely<Database>) {
  const {Migrator} = await import('kysely/migration')
  const migrations: Record<string, Migration> = {}
  for (const name of migrationNames()) migrations[name] = await import(new URL(name + ending, folder).href)
  return new Migrator({
    db: db.withoutPlugins(),
    provider: {getMigrations: async () => migrations},
    disableTransactions: true,
  })
}

async function takeLease(db: Kysely<Database>): Promise<string> {
  await sql`create table if not exists migration_lease (name varchar(20) primary key, owner char(26), until varchar(24))`.execute(
    db,
  )
  const owner = newId()
  for (;;) {
    const now = new Date().toISOString()
    const until = new Date(Date.now() + leaseSeconds * 1000).toISOString()
    await sql`delete from migration_lease where until < ${now}`.execute(db)
    try {
      await sql`insert into migration_lease (name, owner, until) values ('migrate', ${owner}, ${until})`.execute(db)
      return owner
    } catch (error) {
      if (!isDuplicate(error)) throw error
      await pause(500)
    }
  }
}

const explained = (error: unknown): unknown => {
  const advice = triggerAdvice(error)
  return advice ? new Error(advice, {cause: error}) : error
}
