// Restores a backup into an empty installation during initial setup.
import {setTimeout as pause} from 'node:timers/promises'
import {
  type Caller,
  DatabaseNotEmptyError,
  type Deps,
  isRestoring,
  isTableAccessDenied,
  openDatabase,
  rebuildDatabase,
} from '#core'
import {conflict, invalidField} from '#lib'
import {confirmSetupCode, hasAnyAccount} from '#services/accounts'
import {hasAnyOfficial, isAnyJobRunning} from './backup.store.ts'
import type {BackupHeader} from './backup.ts'
import type {BackupProgressListener} from './progress.ts'
import {classifyRestoreError, type RestoreResult, restoreBackup, verifyRestorable} from './restore.ts'
import {withRestoreProgress} from './while-restoring.ts'

/**
 * Restores a backup during initial setup, after checking the setup code.
 * @throws Refusal invalid for a wrong code or an unusable file; conflict if the installation is already in use
 */
export async function restoreDuringSetup(
  deps: Deps,
  caller: Caller,
  {code, file}: {code: string; file: string},
): Promise<RestoreResult> {
  await confirmSetupCode(deps, caller, code)
  return withRestoreProgress(deps, (onProgress) => replaceInstallation(deps, file, onProgress))
}

async function replaceInstallation(
  deps: Deps,
  file: string,
  onProgress: BackupProgressListener,
): Promise<RestoreResult> {
  const verifiedHead = await validateBackupFile(deps, file, onProgress)
  const {migrationDatabaseUrl} = deps.config
  const owner = migrationDatabaseUrl ? openDatabase(migrationDatabaseUrl) : deps.db
  try {
    return await restoreBackup(owner, deps.keys, file, {
      isUnused: () => isUnused(deps),
      verifiedHead,
      onProgress,
      onStep(migration, at, of) {
        deps.log.info({migration, at, of}, 'upgrading the restored data')
        onProgress({step: 'upgrading', fraction: at / of})
      },
    })
  } catch (error) {
    if (error instanceof DatabaseNotEmptyError) throw conflict('backup.problem.inUse')
    if (isTableAccessDenied(error)) throw conflict('backup.problem.notOwner')
    // After a failed restore, the database is reset to empty, so that the restore page can be used again.
    if (await isRestoring(owner)) await rebuildDatabase(owner, null, async () => false)
    throw error
  } finally {
    if (owner !== deps.db) await owner.destroy()
  }
}

/**
 * Whether the installation has no accounts and no officials (the command line can import officials without any
 * account). It first waits for running jobs, which would otherwise continue on the restored tables.
 */
async function isUnused({db, clock}: Deps): Promise<boolean> {
  while (await isAnyJobRunning(db, clock.now())) await pause(200)
  return !(await hasAnyAccount(db)) && !(await hasAnyOfficial(db))
}

/** Validates the whole file first, so that no table is dropped for a backup that cannot be used. */
async function validateBackupFile(
  {db, keys, config}: Deps,
  file: string,
  onProgress: BackupProgressListener,
): Promise<BackupHeader> {
  try {
    return await verifyRestorable(db, keys, file, onProgress)
  } catch (error) {
    throw invalidField('file', `backup.problem.${classifyRestoreError(error) ?? 'noFile'}`, {
      file,
      secret: config.secretFile,
    })
  }
}
