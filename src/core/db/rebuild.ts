// Replaces everything in a database, in steps that are small enough for a cluster.
import type {Kysely} from 'kysely'
import type {Database} from './database.ts'
import {dropTable, insertCopied} from './dialect-fill.ts'
import type {Row} from './dialect-snapshot.ts'
import {tablesOf} from './dialect-tables.ts'
import {isRestoring, markRestoring, unmarkRestoring, withLease} from './migration-lease.ts'
import {runMigrations} from './migrator.ts'
import {tryAgain} from './try-again.ts'

export class NotEmpty extends Error {}

/** `migrations` make the tables as they were for these rows; later ones then run on the rows. */
type Content = {migrations: readonly string[]; pieces: AsyncIterable<{table: string; rows: Row[]}>}

/**
 * Only a database that `isUnused`, or that an earlier call left unfinished, is touched.
 * @param content null for a new installation @throws NotEmpty
 */
export async function rebuild(
  db: Kysely<Database>,
  content: Content | null,
  isUnused: () => Promise<boolean>,
): Promise<void> {
  if (!(await isRestoring(db)) && !(await isUnused())) throw new NotEmpty()
  await withLease(db, async (renew) => {
    if (!(await isRestoring(db))) await claim(db, isUnused)
    const tables = (await tablesOf(db)).map((line) => line.split(' ')[0] ?? '')
    for (const table of [...tables, 'kysely_migration']) {
      await renew()
      await dropTable(db, table)
    }
    if (content) {
      await runMigrations(db, renew, content.migrations)
      for await (const {table, rows} of content.pieces) {
        await renew()
        await tryAgain(() => insertCopied(db, table, rows))
      }
    }
    await runMigrations(db, renew)
    await renew()
    await unmarkRestoring(db)
  })
}

/** Asks before marking, because the mark allows wiping, and again after, because only the mark keeps others out. */
async function claim(db: Kysely<Database>, isUnused: () => Promise<boolean>): Promise<void> {
  if (!(await isUnused())) throw new NotEmpty()
  await markRestoring(db)
  try {
    if (!(await isUnused())) throw new NotEmpty()
  } catch (error) {
    await unmarkRestoring(db)
    throw error
  }
}
