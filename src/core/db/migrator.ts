// Brings a database up to the current schema.

import {readdirSync} from 'node:fs'
import {basename, extname} from 'node:path'
import {InsertQueryNode, type Kysely, type KyselyPlugin, sql} from 'kysely'
import type {Migration} from 'kysely/migration'
import {atomically} from './atomic-migration.ts'
import type {Database} from './database.ts'
import {isNoTable, triggerAdvice, withoutQueryTimeout} from './dialect.ts'
import {databaseVersion, unsuitable} from './measure.ts'
import {isRestoring, type Renew, withLease} from './migration-lease.ts'

const folder = new URL('../../../migrations/', import.meta.url)

export type MigrationProgress = {
  /** Another program has the lease. */
  onWait?(): void
  /** With the lease, before the first change. */
  before?(steps: number): Promise<void>
  onStep?(name: string, at: number, of: number): void
}

/**
 * Runs the migrations that are still missing: all, or the `wanted` ones for tables as an earlier version had them.
 * @returns their names @throws Error with advice if the database refuses triggers (error 1419), or is half restored
 */
export async function migrate(
  db: Kysely<Database>,
  wanted?: readonly string[],
  progress: MigrationProgress = {},
): Promise<string[]> {
  await refuseHalfRestored(db)
  if ((await pendingMigrations(db, wanted)).length === 0) return []
  return withLease(
    db,
    async (renew) => {
      await refuseHalfRestored(db)
      return runMigrations(db, renew, wanted, progress)
    },
    progress,
  )
}

async function refuseHalfRestored(db: Kysely<Database>): Promise<void> {
  if (await isRestoring(db))
    throw new Error(
      'the restore of this database has not finished. If it was broken off, begin it again with the command “restore FILE”',
    )
}

/** For the holder of the lease. */
export async function runMigrations(
  db: Kysely<Database>,
  renew: Renew,
  wanted?: readonly string[],
  progress: MigrationProgress = {},
): Promise<string[]> {
  const pending = await pendingMigrations(db, wanted)
  if (pending.length === 0) return []
  const why = unsuitable(await databaseVersion(db))
  if (why) throw new Error(why)
  await withoutQueryTimeout(async () => {
    await progress.before?.(pending.length)
    await sql`create table if not exists kysely_migration
      (name varchar(255) not null primary key, timestamp varchar(255) not null)`.execute(db)
    for (const [at, name] of pending.entries()) {
      await renew()
      progress.onStep?.(name, at + 1, pending.length)
      await runMigration(db, name).catch((error) => Promise.reject(explained(error)))
    }
  })
  return pending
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

/** The migrations that were done, in order. */
export async function seenMigrations(db: Kysely<Database>): Promise<string[]> {
  try {
    const {rows} = await sql<{name: string}>`select name from kysely_migration order by name`.execute(db)
    return rows.map(({name}) => name)
  } catch (error) {
    if (isNoTable(error)) return []
    throw error
  }
}

/** Its rows are stored together with the note that it is done, so that they are never changed twice. */
async function runMigration(db: Kysely<Database>, name: string): Promise<void> {
  const {up}: Migration = await import(new URL(name + ending, folder).href)
  await atomically(db.withoutPlugins().withPlugin(replaceJobs), async (tx) => {
    await up(tx)
    await sql`insert into kysely_migration (name, timestamp) values (${name}, ${new Date().toISOString()})`.execute(tx)
  })
}

/** Migrations plan jobs under fixed ids, which an interrupted run of an earlier version may have left behind. */
const replaceJobs: KyselyPlugin = {
  transformQuery: ({node}) =>
    InsertQueryNode.is(node) && node.into?.table.identifier.name === 'job' ? {...node, replace: true} : node,
  transformResult: async ({result}) => result,
}

const explained = (error: unknown): unknown => {
  const advice = triggerAdvice(error)
  return advice ? new Error(advice, {cause: error}) : error
}
