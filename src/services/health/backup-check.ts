// Checks that a recent backup was made and still exists.
import {stat} from 'node:fs/promises'
import {dirname} from 'node:path'
import {cliCommand, type Deps, pendingMigrations, translator} from '#core'
import {hourMs, readJson} from '#lib'
import {backupJobName, findFirstEventTime, findLastBackupTime, listRecordedBackupFiles} from '#services/backup'
import {findLastJobAttempt, formatJobFailure} from '#services/jobs'
import {bangkokDay, type Lang} from '#thai'
import {buildHealthResult, type HealthCheck, type HealthResult} from './check.ts'
import {findFolderProblem} from './folders.ts'

/**
 * Returns a problem with the nightly backup, or null. Testing that the folder is writable is not enough, so the last
 * backup job's outcome is checked too. When run from the command line, this check is outside the server's sandbox and
 * may be able to write where the server cannot.
 */
async function findNightlyBackupFault({db}: Deps, folder: string, lang: Lang): Promise<HealthResult | null> {
  const job = await findLastJobAttempt(db, backupJobName)
  const why = (await findFolderProblem('BACKUP_DIR', folder, lang)) ?? (job && formatJobFailure(job, translator(lang)))
  if (why) return buildHealthResult(false, 'health.backup.failed', {why})
  const {file, bytes} = readJson<{file?: string; bytes?: number}>(job?.result ?? '{}')
  if (!file || dirname(file) !== folder) return null
  const found = await stat(file).catch(() => null)
  if (!found) return buildHealthResult(false, 'health.backup.gone', {file})
  if (found.size === bytes) return null
  // The file's size differs from what the nightly job wrote. That is fine if it matches another recorded backup,
  // because the `backup` command may have overwritten the file.
  const isRecorded = (await listRecordedBackupFiles(db)).some((made) => made.file === file && made.bytes === found.size)
  return isRecorded ? null : buildHealthResult(false, 'health.backup.changed', {file})
}

const maxBackupAgeMs = {nightly: 30 * hourMs, byHand: 8 * 24 * hourMs}

export const checkLastBackup: HealthCheck = async (deps, lang) => {
  const {db, clock} = deps
  const folder = deps.config.backupDir
  const fault = folder && (await findNightlyBackupFault(deps, folder, lang))
  if (fault) return fault
  const last = await findLastBackupTime(db)
  const since = last ?? (await findFirstEventTime(db)) ?? clock.now()
  const isOld = Date.parse(clock.now()) - Date.parse(since) > (folder ? maxBackupAgeMs.nightly : maxBackupAgeMs.byHand)
  // While database migrations are pending, taking a backup records no event. The last backup may therefore be newer
  // than it seems, so do not report it as overdue.
  if (isOld && (await pendingMigrations(db)).length > 0)
    return {...buildHealthResult(false, 'health.afterUpgrade'), pending: true}
  const how = {setting: 'BACKUP_DIR', command: `${cliCommand} backup FILE`}
  if (last)
    return buildHealthResult(!isOld, isOld ? 'health.backup.old' : 'health.backup.ok', {...how, day: bangkokDay(last)})
  const none = folder
    ? buildHealthResult(false, isOld ? 'health.backup.missed' : 'health.backup.soon', {folder})
    : buildHealthResult(false, 'health.backup.none', how)
  return {...none, pending: !isOld}
}
