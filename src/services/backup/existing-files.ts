// Decides which existing files a backup may delete or replace. When in doubt, a file stays.
import {readdir, stat} from 'node:fs/promises'
import {join, win32} from 'node:path'
import type {Deps} from '#core'
import {allAuditEventsExist, listRecordedBackupFiles} from './backup.store.ts'
import type {BackupChunk} from './backup.ts'
import {dateOfBackup} from './retention.ts'
import {DamagedBackupError, isBackupEncryptedWith, readEncryptedBackup} from './sealed-file.ts'

type Installation = Pick<Deps, 'db' | 'keys'>

/**
 * Lists the daily backups in a folder that this installation made. A file counts only if the audit trail records its
 * name and size, and it is encrypted with this installation's key. Checking the key alone is not enough, because
 * another installation may use a copy of the same key file.
 */
export async function listBackupsOfThisInstallation({db, keys}: Installation, folder: string): Promise<string[]> {
  // The folder may have moved since, even from Windows. `win32.basename` accepts both kinds of separator.
  const recorded = new Set(
    (await listRecordedBackupFiles(db)).map(({file, bytes}) => `${win32.basename(file)} ${bytes}`),
  )
  async function isOwn(name: string): Promise<boolean> {
    const file = join(folder, name)
    return recorded.has(`${name} ${(await stat(file)).size}`) && isBackupEncryptedWith(file, keys)
  }
  const names: string[] = []
  for (const name of await readdir(folder))
    if (dateOfBackup(name) && (await isOwn(name).catch(() => false))) names.push(name)
  return names
}

/**
 * Whether a file is an older backup of this same installation, and can therefore be overwritten without losing history.
 * If the file is damaged but has this installation's key, the decision is based on the readable part.
 */
export async function isEarlierBackup({db, keys}: Installation, file: string): Promise<boolean> {
  if (!(await isBackupEncryptedWith(file, keys))) return false
  let hasReachedEvents = false
  try {
    for await (const text of readEncryptedBackup(file, keys)) {
      const {table, columns, rows} = JSON.parse(text) as BackupChunk
      if (table === 'event') {
        hasReachedEvents = true
        const ids = rows.map((row) => String(row[columns.indexOf('id')]))
        if (!(await allAuditEventsExist(db, ids))) return false
      } else if (hasReachedEvents) break
    }
  } catch (error) {
    if (!(error instanceof DamagedBackupError)) throw error
  }
  return true
}
