// Deletes the backups that the retention settings no longer keep.
import {rm} from 'node:fs/promises'
import {join} from 'node:path'
import type {Deps} from '#core'
import {readSetting} from '#services/settings'
import {checkBackup} from './backup.ts'
import {listBackupsOfThisInstallation} from './existing-files.ts'
import {isOnSameDisk, type RoomMaker} from './free-space.ts'
import {type BackupRetention, dateOfBackup, selectExpiredBackups} from './retention.ts'

/** There is no log before an upgrade. */
type RetentionDeps = Pick<Deps, 'db' | 'keys' | 'clock'> & Partial<Pick<Deps, 'log'>>

export const readBackupRetention = async ({db, clock}: RetentionDeps): Promise<BackupRetention> => ({
  days: await readSetting(db, 'backup.kept', clock.today()),
  months: await readSetting(db, 'backup.keptMonths', clock.today()),
})

async function listBackups(deps: RetentionDeps, folder: string): Promise<{all: string[]; expired: string[]}> {
  const all = await listBackupsOfThisInstallation(deps, folder)
  return {all, expired: selectExpiredBackups(all, deps.clock.today(), await readBackupRetention(deps))}
}

/** Only logs a file that cannot be deleted, because failing the job would make each retry write another backup. */
async function deleteFiles({log}: RetentionDeps, folder: string, names: string[]): Promise<void> {
  for (const name of names)
    await rm(join(folder, name), {force: true}).catch((err) => log?.warn({err}, 'an old backup was not deleted'))
}

/** Deletes all expired backups. Call it only after a new backup in the folder has been verified and recorded. */
export async function deleteExpiredAfterBackup(deps: RetentionDeps, folder: string): Promise<void> {
  await deleteFiles(deps, folder, (await listBackups(deps, folder)).expired)
}

/**
 * Deletes expired backups before a backup that may still fail. The newest intact backup stays even if it has expired,
 * and nothing is deleted if none is intact. The coming backup is not counted, so repeated failures expire no more.
 * Never throws, because the backup must be tried in any case.
 * @returns the name of the newest intact backup, if a later one could not be read
 */
export async function deleteExpiredBeforeBackup(deps: RetentionDeps, folder: string): Promise<string | null> {
  try {
    const {all, expired} = await listBackups(deps, folder)
    if (expired.length === 0) return null
    const intact = await findNewestIntactBackup(deps, folder, all)
    const unneeded = intact ? expired.filter((name) => name !== intact) : []
    await deleteFiles(deps, folder, unneeded)
    return intact === all.find((name) => isDatedByToday(deps, name)) ? null : intact
  } catch (err) {
    // The first backup creates the folder.
    if ((err as NodeJS.ErrnoException).code !== 'ENOENT') deps.log?.warn({err}, 'old backups were not listed')
    return null
  }
}

const isDatedByToday = ({clock}: RetentionDeps, name: string) => (dateOfBackup(name) ?? '') <= clock.today()

/** Reads backups, newest first, until one is intact. Skips those dated after today, whose real age is unknown. */
async function findNewestIntactBackup(deps: RetentionDeps, folder: string, names: string[]) {
  for (const name of names.filter((each) => isDatedByToday(deps, each)))
    if (await checkBackup(join(folder, name), deps.keys).catch(() => null)) return name
  return null
}

/** Lets a backup to any folder take the room of expired backups, if `BACKUP_DIR` is on the same disk. */
export const createExpiredBackupRemover =
  (deps: RetentionDeps & Pick<Deps, 'config'>): RoomMaker =>
  async (folder) => {
    const {backupDir} = deps.config
    if (backupDir && (await isOnSameDisk(folder, backupDir))) await deleteExpiredBeforeBackup(deps, backupDir)
  }
