// Makes a backup in the configured folder, every night or on request, and deletes the expired backups.
import {type Caller, type Deps, transact} from '#core'
import {type Message, newId, Refusal} from '#lib'
import type {JobRunner} from '#services/jobs'
import {backupMadeEvent, backupSubject} from './backup.store.ts'
import {addBackupToFolder, type BackupResult} from './backup.ts'
import {listBackupsOfThisInstallation, listDailyBackupFiles} from './existing-files.ts'
import {deleteExpiredAfterBackup, deleteExpiredBeforeBackup, deleteSupersededBackups} from './expired-backups.ts'
import {NoRoomForBackupError} from './free-space.ts'
import {type BackupProgressListener, backupStepMessage} from './progress.ts'
import {dailyBackupName, findLastBackupNumber} from './retention.ts'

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
  // This does not wait for the space check to fail, because that check cannot see a quota.
  const lastIntact = await deleteExpiredBeforeBackup(deps, backupDir)
  await deleteSupersededBackups(deps, backupDir)
  const lastNumber = findLastBackupNumber(await listDailyBackupFiles(backupDir), today)
  const nameFor = (number: number) => dailyBackupName(today, lastNumber + number)
  const write = () => addBackupToFolder(deps, backupDir, nameFor, onProgress)
  // Under a quota, only a failed write shows that the room is needed.
  const retryWithMoreRoom = async (error: unknown) =>
    error instanceof NoRoomForBackupError && (await deleteSupersededBackups(deps, backupDir, async () => true))
      ? write()
      : Promise.reject(error)
  const made = await write()
    .catch(retryWithMoreRoom)
    .catch(async (error) => {
      if (!(error instanceof NoRoomForBackupError)) throw error
      deps.log.error({folder: backupDir}, 'there is not enough free space for the backup')
      throw new Refusal('conflict', await adviseOnFullDisk(deps, backupDir, lastIntact))
    })
  await recordBackup(deps, caller, made)
  await deleteExpiredAfterBackup(deps, backupDir)
  await deleteSupersededBackups(deps, backupDir)
  const {file, bytes} = made
  return {said: {key: 'backup.made', values: {file}}, file, bytes}
}

/** Messages under `job.error` are shown to every administrator, and not only to the person who started the job. */
async function adviseOnFullDisk(deps: Deps, folder: string, lastIntact: string | null): Promise<Message> {
  if (lastIntact) return {key: 'job.error.noRoomAndDamagedBackup', values: {folder, file: lastIntact}}
  const own = await listBackupsOfThisInstallation(deps, folder).catch((): string[] => [])
  const unknown = (await listDailyBackupFiles(folder)).filter((name) => !own.includes(name))
  if (unknown.length === 0) return {key: 'job.error.noRoomForBackup', values: {folder}}
  const files = [...new Set([unknown[0], unknown.at(-1)])].join(' … ')
  return {key: 'job.error.noRoomAndUnknownBackups', values: {folder, count: unknown.length, files}}
}
