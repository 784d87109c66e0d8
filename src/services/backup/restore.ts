// Restores a backup into an empty database of either supported engine.
import {resolve} from 'node:path'
import type {Kysely} from 'kysely'
import {
  buildRestoreEventRows,
  type Database,
  DatabaseNotEmptyError,
  NewerDataVersionError,
  pendingMigrations,
  type RebuildOptions,
  type RestoreRecord,
  rebuildDatabase,
  systemActor,
} from '#core'
import type {Keys} from '#lib'
import {dropRestoredUnsentMail} from '#services/mail'
import {type BackupChunk, type BackupHeader, checkBackup, decodeBackupValue} from './backup.ts'
import {restoreOfficeFiles} from './office-files.ts'
import type {BackupProgressListener} from './progress.ts'
import {RestoreKeyError} from './restore-keys.ts'
import {endRestoredCredentials} from './restored-credentials.ts'
import {DamagedBackupError, readEncryptedBackup, WrongBackupKeyError} from './sealed-file.ts'
import {isDatabaseUnused} from './unused-installation.ts'

export type RestoreResult = {records: number; attachments: number; madeAt: string}

/** Returns the message key suffix that explains why a backup cannot be restored, or null for an unrelated error. */
export function classifyRestoreError(error: unknown): string | null {
  if (error instanceof DatabaseNotEmptyError) return 'notEmpty'
  if (error instanceof RestoreKeyError) return error.problem
  if (error instanceof WrongBackupKeyError) return 'otherKey'
  if (error instanceof NewerDataVersionError) return 'laterVersion'
  return error instanceof DamagedBackupError ? 'damaged' : null
}

type RestoreOptions = RebuildOptions & {
  by?: Pick<RestoreRecord, 'actor' | 'address'>
  onProgress?: BackupProgressListener
  /** The folder that receives the office's own files. */
  dataDir?: string
  /** The result of `verifyRestorable`, if the caller has already verified the file. */
  verifiedHead?: BackupHeader
}

/**
 * Restores a backup file into an unused database and upgrades it to the current schema. The backup's credentials are
 * ended, and the restore is added to the audit trail.
 * @throws `DatabaseNotEmptyError`, `DamagedBackupError`, `WrongBackupKeyError` or `NewerDataVersionError`, before anything is
 * written
 */
export async function restoreBackup(
  db: Kysely<Database>,
  keys: Keys,
  file: string,
  {by = {actor: systemActor.name, address: null}, onProgress, verifiedHead, dataDir, ...options}: RestoreOptions = {},
): Promise<RestoreResult> {
  const {madeAt, migrations, files = {}} = verifiedHead ?? (await verifyRestorable(db, keys, file, onProgress))
  const counted = {records: 0, attachments: 0}
  async function* pieces() {
    // Migrations may have queued jobs in the new tables; the backup has its own.
    await db.deleteFrom('job').execute()
    for await (const text of readEncryptedBackup(file, keys, (fraction) =>
      onProgress?.({step: 'restoring', fraction}),
    )) {
      const {table, columns, rows} = JSON.parse(text) as Partial<BackupChunk>
      if (!table || !columns || !rows) continue
      const named = rows.map((row) => Object.fromEntries(columns.map((name, at) => [name, decodeBackupValue(row[at])])))
      const restored = table === 'mail' ? named.map((row) => dropRestoredUnsentMail(row, madeAt)) : named
      yield {table, rows: endRestoredCredentials(table, restored, madeAt)}
      counted.records += rows.length
      if (table === 'file') counted.attachments += rows.length
    }
    if (dataDir) await restoreOfficeFiles(dataDir, files)
    yield* await buildRestoreEventRows(db, keys, {...by, file: resolve(file), backedUpAt: madeAt})
  }
  await rebuildDatabase(db, {migrations, pieces: pieces()}, () => isDatabaseUnused(db), {
    ...options,
    onCreateStep: (_name, at, of) => onProgress?.({step: 'creatingTables', fraction: at / of}),
  })
  return {...counted, madeAt}
}

/**
 * Verifies that a backup is intact and not from a later release, and returns its header. The whole file is read, so
 * that problems are found before anything is written.
 */
export async function verifyRestorable(
  db: Kysely<Database>,
  keys: Keys,
  file: string,
  onProgress?: BackupProgressListener,
): Promise<BackupHeader> {
  const found = await checkBackup(file, keys, onProgress)
  await pendingMigrations(db, found.migrations)
  return found
}
