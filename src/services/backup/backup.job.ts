// Makes a backup in the configured folder, every night or on request, and then deletes the expired backups.
import {rm} from 'node:fs/promises'
import {join} from 'node:path'
import {type Caller, type Deps, transact} from '#core'
import {newId} from '#lib'
import type {JobRunner} from '#services/jobs'
import {readSetting} from '#services/settings'
import {backupMadeEvent, backupSubject} from './backup.store.ts'
import {addBackupToFolder, type BackupResult} from './backup.ts'
import {listBackupsOfThisInstallation} from './existing-files.ts'
import {type BackupProgressListener, backupStepMessage} from './progress.ts'
import {dailyBackupName, selectExpiredBackups} from './retention.ts'

/** Records a finished backup in the audit trail. */
export async function recordBackup(deps: Deps, caller: Caller, made: BackupResult): Promise<void> {
  const {file, bytes, records, attachments} = made
  await transact(deps, caller, async (tx) =>
    tx.record({
      type: backupMadeEvent,
      subject: backupSubject,
      subjectId: newId(),
      unitId: null,
      after: {file, bytes, records, attachments},
    }),
  )
}

export const runBackupJob: JobRunner = async (deps, {caller, progress}) => {
  const {backupDir} = deps.config
  if (backupDir === null) return {}
  const today = deps.clock.today()
  // Writing fills the first half of the job's progress bar, and verifying fills the second half.
  const onProgress: BackupProgressListener = (current) =>
    progress((current.step === 'writing' ? 0 : 0.5) + current.fraction / 2, backupStepMessage(current))
  const made = await addBackupToFolder(deps, backupDir, (number) => dailyBackupName(today, number), onProgress)
  await recordBackup(deps, caller, made)
  await deleteExpiredBackups(deps, backupDir)
  const {file, bytes} = made
  return {said: {key: 'backup.made', values: {file}}, file, bytes}
}

async function deleteExpiredBackups(deps: Deps, folder: string): Promise<void> {
  const today = deps.clock.today()
  const retention = {
    days: await readSetting(deps.db, 'backup.kept', today),
    months: await readSetting(deps.db, 'backup.keptMonths', today),
  }
  // If an old backup cannot be deleted, only log a warning. The new backup has succeeded, and failing the job would
  // make each retry write another backup file.
  for (const name of selectExpiredBackups(await listBackupsOfThisInstallation(deps, folder), today, retention))
    await rm(join(folder, name), {force: true}).catch((err) => deps.log.warn({err}, 'an old backup was not deleted'))
}
