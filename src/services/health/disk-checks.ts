// Checks the disks that hold the data and the backups.
import {stat, statfs} from 'node:fs/promises'
import {dirname} from 'node:path'
import {type Deps, embeddedDatabaseFile, findLocalDatabaseDataFolder, translator} from '#core'
import {
  estimateBackupBytes,
  isNoSpaceCode,
  listBackupsOfThisInstallation,
  readBackupRetention,
  recommendedFreeBytes,
} from '#services/backup'
import {buildHealthResult, type HealthCheck} from './check.ts'
import {findWriteErrorCode} from './folders.ts'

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

/**
 * Checks that the backup disk has room for two more backups. Warns if it will lack that room once it holds all the
 * backups that the settings keep, and if it is the database's disk.
 */
export const checkBackupDisk: HealthCheck = async (deps, lang) => {
  const folder = deps.config.backupDir
  const errorCode = folder && (await findWriteErrorCode(folder))
  const isFull = isNoSpaceCode(errorCode)
  // `checkLastBackup` already reports an unset or unwritable folder. Querying a network share that hangs would block
  // this check.
  if (folder === null || (errorCode && !isFull))
    return {...buildHealthResult(true, 'health.backupDisk.unchecked'), caveat: 'unchecked'}
  const disk = await findDisk(folder)
  const free = isFull ? 0 : await freeBytes(disk.path)
  const backupBytes = await estimateBackupBytes(deps.db)
  const needed = recommendedFreeBytes(backupBytes)
  const values = {folder, gigabytes: inGigabytes(free), needed: inGigabytes(needed), setting: 'BACKUP_DIR'}
  if (free < needed) return buildHealthResult(false, 'health.backupDisk.low', values)
  const t = translator(lang)
  const warnings: string[] = []
  const {days, months} = await readBackupRetention(deps)
  const existing = disk.path === folder ? await listBackupsOfThisInstallation(deps, folder) : []
  const neededLater = needed + (days + months - existing.length) * backupBytes
  if (free < neededLater)
    warnings.push(t('health.backupDisk.filling', {...values, needed: inGigabytes(neededLater), kept: days + months}))
  if (await holdsDatabase(deps, disk.device)) warnings.push(t('health.backupDisk.shared', values))
  if (warnings.length > 0) return {ok: true, caveat: 'warning', message: warnings.join(' · ')}
  return buildHealthResult(true, 'health.disk.ok', values)
}

async function holdsDatabase({config, db}: Deps, device: number): Promise<boolean> {
  const path = embeddedDatabaseFile(config.databaseUrl) ?? (await findLocalDatabaseDataFolder(db))
  return path !== null && (await findDisk(path)).device === device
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
