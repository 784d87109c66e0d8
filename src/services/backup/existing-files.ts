// Decides which existing files a backup may delete or replace. When in doubt, a file stays.
import {readdir, stat} from 'node:fs/promises'
import {join, win32} from 'node:path'
import type {Deps} from '#core'
import {allAuditEventsExist, listRecordedBackupFiles} from './backup.store.ts'
import type {BackupChunk} from './backup.ts'
import {dateOfBackup} from './retention.ts'
import {DamagedBackupError, isBackupEncryptedWith, readEncryptedBackup} from './sealed-file.ts'

type Installation = Pick<Deps, 'db' | 'keys'>

/** Lists the files of a folder that are named like daily backups, whoever made them. A missing folder has none. */
export const listDailyBackupFiles = async (folder: string): Promise<string[]> =>
  (await readdir(folder).catch(() => [])).filter(dateOfBackup).sort()

/**
 * Lists the daily backups in a folder that this installation made, newest first by the audit trail. A file counts only
 * if the trail records its name and size, and it is encrypted with this installation's key. Checking the key alone is
 * not enough, because another installation may use a copy of the same key file.
 */
export async function listBackupsOfThisInstallation({db, keys}: Installation, folder: string): Promise<string[]> {
  const ownSizes = new Map<string, number>()
  for (const name of (await readdir(folder)).filter(dateOfBackup)) {
    const file = join(folder, name)
    const found = await stat(file).catch(() => null)
    if (found && (await isBackupEncryptedWith(file, keys).catch(() => false))) ownSizes.set(name, found.size)
  }
  const names = (await listRecordedBackupFiles(db)).flatMap(({file, bytes}) => {
    // The folder may have moved since, even from Windows. `win32.basename` accepts both kinds of separator.
    const name = win32.basename(file)
    return ownSizes.get(name) === bytes ? name : []
  })
  return [...new Set(names)]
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
