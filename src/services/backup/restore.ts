// Fills an empty database of either kind from a backup.
import type {Kysely} from 'kysely'
import {type Database, fillEmptyDatabase, LaterVersion, migrate, pendingMigrations, tablesOf} from '#core'
import type {Keys} from '#lib'
import {asRestored} from '#services/mail'
import {fromJson, type Head, type Piece} from './backup.ts'
import {DamagedBackup, ForeignBackup, readSealed} from './sealed-file.ts'

export type Restored = {records: number; attachments: number; madeAt: string}

export class NotEmpty extends Error {}

/** The message for a file that cannot be used, or null for another error. */
export function whyNot(error: unknown): string | null {
  if (error instanceof NotEmpty) return 'notEmpty'
  if (error instanceof ForeignBackup) return 'otherKey'
  if (error instanceof LaterVersion) return 'laterVersion'
  return error instanceof DamagedBackup ? 'damaged' : null
}

/** @throws NotEmpty; DamagedBackup, ForeignBackup or LaterVersion, before anything is written */
export async function restoreBackup(db: Kysely<Database>, keys: Keys, file: string): Promise<Restored> {
  if ((await tablesOf(db)).length > 0) throw new NotEmpty()
  const {madeAt, migrations} = await headOf(db, keys, file)
  // Creates the schema as it was at the backup; later migrations then run on the restored records.
  await migrate(db, migrations)
  // A running server may already have queued its nightly jobs in the new tables.
  await db.deleteFrom('job').execute()
  const counted = {records: 0, attachments: 0}
  await fillEmptyDatabase(db, async (insert) => {
    for await (const text of readSealed(file, keys)) {
      const {table, columns, rows} = JSON.parse(text) as Partial<Piece>
      if (!table || !columns || !rows) continue
      const named = rows.map((row) => Object.fromEntries(columns.map((name, at) => [name, fromJson(row[at])])))
      await insert(table, table === 'mail' ? named.map((row) => asRestored(row, madeAt)) : named)
      counted.records += rows.length
      if (table === 'file') counted.attachments += rows.length
    }
  })
  await migrate(db)
  return {...counted, madeAt}
}

/** Reads the whole file, so that one that cannot be used is found before anything is written. */
export async function headOf(db: Kysely<Database>, keys: Keys, file: string): Promise<Head> {
  let head: Head | null = null
  for await (const text of readSealed(file, keys)) head ??= JSON.parse(text) as Head
  const found = head as unknown as Head
  await pendingMigrations(db, found.migrations)
  return found
}
