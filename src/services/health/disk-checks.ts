// Checks the disks that hold the data and the backups.
import {stat, statfs} from 'node:fs/promises'
import {dirname} from 'node:path'
import {type Deps, databaseSize, embeddedDatabaseFile, findLocalDatabaseDataFolder} from '#core'
import {listRecordedBackupFiles} from '#services/backup'
import {buildHealthResult, type HealthCheck} from './check.ts'
import {findFolderProblem} from './folders.ts'

const gigabyte = 1024 ** 3
const minFreeBytes = gigabyte
const inGigabytes = (bytes: number): string => (bytes / gigabyte).toFixed(1)

async function freeBytes(path: string): Promise<number> {
  const {bavail, bsize} = await statfs(path)
  return bavail * bsize
}

export const checkDataDisk: HealthCheck = async ({config: {dataDir: folder}}) => {
  const free = await freeBytes(folder)
  const ok = free >= minFreeBytes
  return buildHealthResult(ok, ok ? 'health.disk.ok' : 'health.disk.low', {gigabytes: inGigabytes(free), folder})
}

/** Checks that the backup disk has room for two more backups, and that it is not the database's disk. */
export const checkBackupDisk: HealthCheck = async (deps, lang) => {
  const folder = deps.config.backupDir
  // `checkLastBackup` already reports an unset or unwritable folder. Querying a network share that hangs would block
  // this check.
  if (folder === null || (await findFolderProblem('BACKUP_DIR', folder, lang)))
    return {...buildHealthResult(true, 'health.backupDisk.unchecked'), caveat: 'unchecked'}
  const disk = await findDisk(folder)
  const free = await freeBytes(disk.path)
  const needed = minFreeBytes + 2 * (await estimateBackupBytes(deps))
  const values = {folder, gigabytes: inGigabytes(free), needed: inGigabytes(needed), setting: 'BACKUP_DIR'}
  if (free < needed) return buildHealthResult(false, 'health.backupDisk.low', values)
  const databasePath = embeddedDatabaseFile(deps.config.databaseUrl) ?? (await findLocalDatabaseDataFolder(deps.db))
  if (databasePath && (await findDisk(databasePath)).device === disk.device)
    return {...buildHealthResult(true, 'health.backupDisk.shared', values), caveat: 'warning'}
  return buildHealthResult(true, 'health.disk.ok', values)
}

async function estimateBackupBytes({db}: Deps): Promise<number> {
  const [last] = await listRecordedBackupFiles(db, 1)
  return (last ?? (await databaseSize(db))).bytes
}

/** Finds the file system of a path, or of its nearest existing ancestor if the path does not exist yet. */
async function findDisk(path: string): Promise<{path: string; device: number}> {
  try {
    return {path, device: (await stat(path)).dev}
  } catch (error) {
    if (dirname(path) === path) throw error
    return findDisk(dirname(path))
  }
}
