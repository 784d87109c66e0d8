// Deletes the backups that the retention settings no longer keep, and those that a full disk has no room for.
import {rm} from 'node:fs/promises'
import {join} from 'node:path'
import type {Deps} from '#core'
import {readSetting} from '#services/settings'
import {checkBackup} from './backup.ts'
import {listBackupsOfThisInstallation} from './existing-files.ts'
import {isDiskNearlyFull, isOnSameDisk, type RoomMaker} from './free-space.ts'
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

/**
 * Deletes backups that a later intact backup of the same day supersedes, for as long as `needsRoom` holds. The settings
 * count days, so they cannot limit these. A day's first backup goes last, and a monthly backup stays. Never throws.
 * @returns whether any backup was deleted
 */
export async function deleteSupersededBackups(
  deps: RetentionDeps,
  folder: string,
  needsRoom = () => isDiskNearlyFull(deps.db, folder),
): Promise<boolean> {
  let hasDeleted = false
  try {
    if (!(await needsRoom())) return false
    for (const name of await listSupersededBackups(deps, folder)) {
      await deleteFiles(deps, folder, [name])
      hasDeleted = true
      if (!(await needsRoom())) break
    }
  } catch (err) {
    logUnlistedBackups(deps, err)
  }
  return hasDeleted
}

/** Lists the superseded backups in the order in which they are given up. */
async function listSupersededBackups(deps: RetentionDeps, folder: string): Promise<string[]> {
  const all = await listBackupsOfThisInstallation(deps, folder)
  const notMonthly = selectExpiredBackups(all, deps.clock.today(), {...(await readBackupRetention(deps)), days: 0})
  const oldestFirstByDay: string[][] = []
  for (const ofDay of Map.groupBy(all, dateOfBackup).values()) {
    const intact = ofDay.length > 1 && (await findNewestIntactBackup(deps, folder, ofDay))
    if (intact) oldestFirstByDay.unshift(ofDay.slice(ofDay.indexOf(intact) + 1).reverse())
  }
  return [
    ...oldestFirstByDay.flatMap((names) => names.slice(1)),
    ...oldestFirstByDay.flatMap((names) => names.slice(0, 1)),
  ].filter((name) => notMonthly.includes(name))
}

/** A missing folder is not logged, because the first backup creates it. */
function logUnlistedBackups({log}: RetentionDeps, err: unknown): void {
  if ((err as NodeJS.ErrnoException).code !== 'ENOENT') log?.warn({err}, 'old backups were not listed')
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
    logUnlistedBackups(deps, err)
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

/** Frees space for a backup by deleting expired and superseded backups, if `BACKUP_DIR` is on the same disk. */
export const createExpiredBackupRemover =
  (deps: RetentionDeps & Pick<Deps, 'config'>): RoomMaker =>
  async (folder) => {
    const {backupDir} = deps.config
    if (!backupDir || !(await isOnSameDisk(folder, backupDir))) return
    await deleteExpiredBeforeBackup(deps, backupDir)
    await deleteSupersededBackups(deps, backupDir)
  }
