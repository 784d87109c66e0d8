// Rebuilds a database from scratch, for example to restore a backup. The work is split into small steps, so that it
// also fits within a database cluster's limits.

import type {Kysely} from 'kysely'
import {yieldToEventLoop} from './batches.ts'
import type {Database} from './database.ts'
import {dropTable, insertCopiedRows} from './fill.ts'
import {
  clearRestoreInProgressFlag,
  isRestoring,
  setRestoreInProgressFlag,
  withMigrationLease,
} from './migration-lease.ts'
import {type MigrationProgress, runMigrations} from './migrator.ts'
import {readSchemaLines} from './schema.ts'
import {expectedSchemaLines} from './schema-file.ts'
import type {RawRow} from './snapshot.ts'
import {retryOnLockConflict} from './try-again.ts'

export class DatabaseNotEmptyError extends Error {}

/**
 * The data to restore. `migrations` create the schema that the rows were saved from, and later migrations run after the
 * rows are inserted.
 */
type RestoreContent = {migrations: readonly string[]; pieces: AsyncIterable<{table: string; rows: RawRow[]}>}

export type RebuildOptions = MigrationProgress & {
  /** If false, the database stays at the schema version of the restored data, and later migrations are not run. */
  upgrades?: boolean
  /**
   * Reports progress for each migration that builds the schema of the data being restored. Migrations that then upgrade
   * the data report to `onStep` instead.
   */
  onCreateStep?: MigrationProgress['onStep']
  /** Runs when the data is complete, but before any other process may use it. */
  beforeFinish?(): Promise<void>
}

/**
 * Drops all tables and recreates the database from `content`. Only a database that `isUnused`, or that an earlier call
 * left unfinished, is changed.
 * @param content null for a new installation
 * @throws DatabaseNotEmptyError
 */
export async function rebuildDatabase(
  db: Kysely<Database>,
  content: RestoreContent | null,
  isUnused: () => Promise<boolean>,
  {upgrades = true, onCreateStep = () => {}, beforeFinish, ...progress}: RebuildOptions = {},
): Promise<void> {
  if (!(await isRestoring(db)) && !(await isUnused())) throw new DatabaseNotEmptyError()
  await withMigrationLease(
    db,
    async (renewLease) => {
      // The embedded database blocks the event loop while it works. Yield between steps, so that the server can answer
      // the browser's requests for the restore's progress.
      const renew = () => renewLease().then(() => yieldToEventLoop())
      if (!(await isRestoring(db))) await claimForRestore(db, isUnused)
      const tables = (await readSchemaLines(db)).map((line) => line.split(' ')[0] ?? '')
      for (const table of [...tables, 'kysely_migration']) {
        await renew()
        await dropTable(db, table)
      }
      if (content) {
        await runMigrations(db, renew, content.migrations, {onStep: onCreateStep})
        const present = await readSchemaLines(db)
        for await (const {table, rows} of content.pieces) {
          await renew()
          dropLaterColumns(present, table, rows)
          await retryOnLockConflict(() => insertCopiedRows(db, table, rows))
        }
      }
      if (upgrades) await runMigrations(db, renew, undefined, progress)
      await renew()
      await beforeFinish?.()
      await clearRestoreInProgressFlag(db)
    },
    progress,
  )
}

/**
 * Removes from `rows` the columns that the restored schema does not have yet. A backup taken during a migration can
 * contain them, and the migration will add and fill them again.
 */
function dropLaterColumns(present: readonly string[], table: string, rows: RawRow[]): void {
  const columnsIn = (lines: readonly string[]) =>
    new Set(
      lines
        .find((line) => line.startsWith(`${table} `))
        ?.split(' ')
        .slice(1),
    )
  for (const column of columnsIn(expectedSchemaLines()).difference(columnsIn(present)))
    for (const row of rows) delete row[column]
}

/**
 * Marks an unused database as being restored. `isUnused` is checked twice. The first check is needed because a marked
 * database may be wiped. The second is needed because another process could have written data just before the mark was
 * set.
 */
async function claimForRestore(db: Kysely<Database>, isUnused: () => Promise<boolean>): Promise<void> {
  if (!(await isUnused())) throw new DatabaseNotEmptyError()
  await setRestoreInProgressFlag(db)
  try {
    if (!(await isUnused())) throw new DatabaseNotEmptyError()
  } catch (error) {
    await clearRestoreInProgressFlag(db)
    throw error
  }
}
