// Brings a database up to the current schema.
import {readdirSync} from 'node:fs'
import {basename, extname} from 'node:path'
import {type Kysely, sql} from 'kysely'
import type {Migration} from 'kysely/migration'
import type {Database} from './database.ts'
import {isNoTable, triggerAdvice, withoutQueryTimeout} from './dialect.ts'
import {databaseVersion, unsuitable} from './dialect-measure.ts'
import {isRestoring, type Renew, withLease} from './migration-lease.ts'

const folder = new URL('../../../migrations/', import.meta.url)

/**
 * Runs the migrations that are still missing: all, or the `wanted` ones for tables as an earlier version had them.
 * @returns their names @throws Error with advice if the database refuses triggers (error 1419), or is half restored
 */
export async function migrate(db: Kysely<Database>, wanted?: readonly string[]): Promise<string[]> {
  await refuseHalfRestored(db)
  if ((await pendingMigrations(db, wanted)).length === 0) return []
  return withLease(db, async (renew) => {
    await refuseHalfRestored(db)
    return runMigrations(db, renew, wanted)
  })
}

async function refuseHalfRestored(db: Kysely<Database>): Promise<void> {
  if (await isRestoring(db))
    throw new Error(
      'the restore of this database has not finished. If it was broken off, begin it again with the command “restore FILE”',
    )
}

/** For the holder of the lease. */
export async function runMigrations(db: Kysely<Database>, renew: Renew, wanted?: readonly string[]): Promise<string[]> {
  const last = (await pendingMigrations(db, wanted)).at(-1)
  if (!last) return []
  const why = unsuitable(await databaseVersion(db))
  if (why) throw new Error(why)
  const migrator = await migratorOf(db, renew)
  const {error, results} = await withoutQueryTimeout(() => migrator.migrateTo(last))
  if (error) throw explained(error)
  return (results ?? []).map((result) => result.migrationName)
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
async function migratorOf(db: Kysely<Database>, renew: Renew) {
  const {Migrator} = await import('kysely/migration')
  const migrations: Record<string, Migration> = {}
  for (const name of migrationNames()) {
    const {up}: Migration = await import(new URL(name + ending, folder).href)
    migrations[name] = {up: (connection) => renew().then(() => up(connection))}
  }
  return new Migrator({
    db: db.withoutPlugins(),
    provider: {getMigrations: async () => migrations},
    disableTransactions: true,
  })
}

const explained = (error: unknown): unknown => {
  const advice = triggerAdvice(error)
  return advice ? new Error(advice, {cause: error}) : error
}
