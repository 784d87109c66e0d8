// Nightly backups into the configured folder. Each has its day in its name, and the oldest are deleted.
import {mkdir, readdir, rm} from 'node:fs/promises'
import {join} from 'node:path'
import {type Caller, type Deps, transact} from '#core'
import {isRootFolder, newId} from '#lib'
import type {JobRunner} from '#services/jobs'
import {readSetting} from '#services/settings'
import {backupMade, backupSubject} from './backup.store.ts'
import {type Made, makeBackup} from './backup.ts'

const named = /^mukda-\d{4}-\d\d-\d\d\.backup$/

/** Makes a backup and records it. */
export async function recordedBackup(deps: Deps, caller: Caller, file: string): Promise<Made> {
  const made = await makeBackup(deps, file)
  const {bytes, records, attachments} = made
  await transact(deps, caller, async (tx) =>
    tx.record({
      type: backupMade,
      subject: backupSubject,
      subjectId: newId(),
      unitId: null,
      after: {file: made.file, bytes, records, attachments},
    }),
  )
  return made
}

export const makeNightly: JobRunner = async (deps, {caller}) => {
  const {backupDir} = deps.config
  if (backupDir === null) return {}
  if (!isRootFolder(backupDir)) await mkdir(backupDir, {recursive: true, mode: 0o700})
  const today = deps.clock.today()
  const {file, bytes} = await recordedBackup(deps, caller, join(backupDir, `mukda-${today}.backup`))
  const backupsToKeep = await readSetting(deps.db, 'backup.kept', today)
  // one that is dated ahead, by a wrong clock, must not push the right ones out
  const old = (await readdir(backupDir))
    .filter((name) => named.test(name) && name <= `mukda-${today}.backup`)
    .sort()
    .slice(0, -backupsToKeep)
  for (const name of old) await rm(join(backupDir, name))
  return {said: {key: 'backup.made', values: {file}}, file, bytes}
}
