// Brings a database up to the current schema.

import {readdirSync} from 'node:fs'
import {basename, extname} from 'node:path'
import {InsertQueryNode, type Kysely, type KyselyPlugin, sql} from 'kysely'
import type {Migration} from 'kysely/migration'
import {migrateAtomically} from './atomic-migration.ts'
import type {Database} from './database.ts'
import {explainTriggerPrivilegeError, isDatabaseServer, isMissingTableError, withoutQueryTimeout} from './dialect.ts'
import {databaseVersion, validateDatabaseVersion} from './measure.ts'
import {isRestoring, type RenewLease, withMigrationLease} from './migration-lease.ts'
import {readSchemaLines} from './schema.ts'
import {readSchemaFile} from './schema-file.ts'

const folder = new URL('../../../migrations/', import.meta.url)

export type MigrationProgress = {
  /** Called when the migration must wait because another process holds the lease. */
  onWait?(): void
  /** Called after the lease is acquired and before the first migration runs. */
  before?(steps: number): Promise<void>
  onStep?(name: string, at: number, of: number): void
}

/**
 * Runs the pending migrations. Pass `wanted` to run only those named, which builds the schema of an earlier version.
 * @returns the names of the migrations run
 * @throws Error with advice if the database rejects triggers (error 1419) or is partly restored
 */
export async function migrate(
  db: Kysely<Database>,
  wanted?: readonly string[],
  progress: MigrationProgress = {},
): Promise<string[]> {
  await assertNotRestoring(db)
  if ((await pendingMigrations(db, wanted)).length === 0) return []
  return withMigrationLease(
    db,
    async (renew) => {
      await assertNotRestoring(db)
      return runMigrations(db, renew, wanted, progress)
    },
    progress,
  )
}

async function assertNotRestoring(db: Kysely<Database>): Promise<void> {
  if (await isRestoring(db))
    throw new Error(
      'the restore of this database has not finished. If it was broken off, begin it again with the command “restore FILE”',
    )
}

/** Runs the pending migrations. The caller must hold the migration lease. */
export async function runMigrations(
  db: Kysely<Database>,
  renew: RenewLease,
  wanted?: readonly string[],
  progress: MigrationProgress = {},
): Promise<string[]> {
  const pending = await pendingMigrations(db, wanted)
  if (pending.length === 0) return []
  const why = validateDatabaseVersion(await databaseVersion(db))
  if (why) throw new Error(why)
  await withoutQueryTimeout(async () => {
    await progress.before?.(pending.length)
    await sql`create table if not exists kysely_migration
      (name varchar(255) not null primary key, timestamp varchar(255) not null)`.execute(db)
    const created = await createEmbeddedSchema(db, pending)
    for (const [at, name] of pending.entries()) {
      if (created.includes(name)) continue
      await renew()
      progress.onStep?.(name, at + 1, pending.length)
      await runMigration(db, name).catch((error) => Promise.reject(withTriggerAdvice(error)))
    }
  })
  return pending
}

/**
 * Gives an empty embedded database its tables from `migrations/schema.sql`, which is much quicker than running the
 * migrations. Does nothing unless every migration that the file stands for is wanted.
 * @returns the migrations that need not run any more
 */
async function createEmbeddedSchema(db: Kysely<Database>, pending: readonly string[]): Promise<string[]> {
  if (isDatabaseServer(db)) return []
  const {migrations, statements} = readSchemaFile()
  if (!migrations.every((name) => pending.includes(name)) || (await readSchemaLines(db)).length > 0) return []
  await migrateAtomically(db.withoutPlugins(), async (tx) => {
    for (const statement of statements) await sql.raw(statement).execute(tx)
    for (const name of migrations) await recordMigration(tx, name)
  })
  return migrations
}

const recordMigration = (db: Kysely<Database>, name: string) =>
  sql`insert into kysely_migration (name, timestamp) values (${name}, ${new Date().toISOString()})`.execute(db)

/** Thrown for a database or backup from a later version of Mukda, which this version would damage. */
export class NewerDataVersionError extends Error {}

/**
 * Lists the migrations that this database still needs.
 * @throws LaterVersionError if a later version of Mukda has migrated the database
 */
export async function pendingMigrations(
  db: Kysely<Database>,
  wanted: readonly string[] = migrationNames(),
): Promise<string[]> {
  const seen = await listAppliedMigrations(db)
  const names = migrationNames()
  const unknown = [...seen, ...wanted].find((name) => !names.includes(name))
  if (unknown)
    throw new NewerDataVersionError(
      `this database belongs to a later version (migration ${unknown}). Install that version; this one would damage the data`,
    )
  return wanted.filter((name) => !seen.includes(name))
}

/** The file extension of migrations: `.ts` in the source, `.js` in the packaged program. */
const migrationExtension = extname(import.meta.url)

/** Lists the names of all migrations in order. A name is the file name without its extension. */
const migrationNames = (): string[] =>
  readdirSync(folder)
    .flatMap((file) =>
      /^\d{4}-/.test(file) && extname(file) === migrationExtension ? basename(file, migrationExtension) : [],
    )
    .sort()

/** Lists the migrations that have been applied, in order. */
export async function listAppliedMigrations(db: Kysely<Database>): Promise<string[]> {
  try {
    const {rows} = await sql<{name: string}>`select name from kysely_migration order by name`.execute(db)
    return rows.map(({name}) => name)
  } catch (error) {
    if (isMissingTableError(error)) return []
    throw error
  }
}

/**
 * Runs one migration. Its data changes are committed together with the record that it has run, so that they are never
 * applied twice.
 */
async function runMigration(db: Kysely<Database>, name: string): Promise<void> {
  const {up}: Migration = await import(new URL(name + migrationExtension, folder).href)
  await migrateAtomically(db.withoutPlugins().withPlugin(replaceJobs), async (tx) => {
    await up(tx)
    await recordMigration(tx, name)
  })
}

/**
 * Turns inserts into the `job` table into replacements. Migrations schedule jobs under fixed IDs, and an interrupted
 * run of an earlier version may have left such jobs behind.
 */
const replaceJobs: KyselyPlugin = {
  transformQuery: ({node}) =>
    InsertQueryNode.is(node) && node.into?.table.identifier.name === 'job' ? {...node, replace: true} : node,
  transformResult: async ({result}) => result,
}

const withTriggerAdvice = (error: unknown): unknown => {
  const advice = explainTriggerPrivilegeError(error)
  return advice ? new Error(advice, {cause: error}) : error
}
