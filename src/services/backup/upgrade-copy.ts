// The backup that is made before an upgrade, so that the upgrade can be rolled back.
import {hash} from 'node:crypto'
import {readdir} from 'node:fs/promises'
import {join} from 'node:path'
import {type Deps, listAppliedMigrations, translator} from '#core'
import {Refusal} from '#lib'
import type {Lang} from '#thai'
import {readTrailFingerprint} from './backup.store.ts'
import {addBackupToFolder, checkBackup} from './backup.ts'
import {createExpiredBackupRemover} from './expired-backups.ts'
import type {BackupProgressListener} from './progress.ts'
import {backupNumberSuffix} from './retention.ts'

/**
 * Makes a backup before an upgrade, or reuses the backup of an earlier attempt. The file name contains a fingerprint of
 * the audit trail, which changes with any user activity but not with migrations, so a backup is reused only if no work
 * was done since.
 * @returns the backup's path
 * @throws Error with the reason for each folder that could not be written
 */
export async function backUpBeforeUpgrade(
  deps: Pick<Deps, 'config' | 'db' | 'keys' | 'clock'>,
  onProgress?: BackupProgressListener,
  lang: Lang = 'en',
): Promise<string> {
  const {config, db, keys} = deps
  const seen = await listAppliedMigrations(db)
  const ending = `-${hash('sha256', await readTrailFingerprint(db)).slice(0, 8)}.backup`
  // The data folder is the fallback, because a disconnected backup disk must not prevent Mukda from starting.
  const folders = config.backupDir && config.isBackupDirSet ? [config.backupDir, config.dataDir] : [config.dataDir]
  for (const folder of folders)
    for (const name of await readdir(folder).catch(() => [])) {
      const head = name.endsWith(ending) && (await checkBackup(join(folder, name), keys, onProgress).catch(() => null))
      if (head && head.migrations.length <= seen.length) return join(folder, name)
    }
  const version = `0.${Number.parseInt(seen.at(-1) ?? '', 10)}`
  const nameFor = (number: number) => `before-upgrade-${version}${backupNumberSuffix(number)}${ending}`
  const reasons: string[] = []
  for (const folder of folders)
    try {
      return (await addBackupToFolder(deps, folder, nameFor, onProgress, createExpiredBackupRemover(deps))).file
    } catch (error) {
      if (error instanceof Refusal) reasons.push(translator(lang)(error.reason.key, error.reason.values))
      else reasons.push(`${folder}: ${(error as Error).message}`)
    }
  throw new Error(reasons.join('; '))
}
