// Restores a backup into an empty installation during initial setup.
import {type Caller, DatabaseNotEmptyError, type Deps, isRestoring, isTableAccessDenied, rebuildDatabase} from '#core'
import {conflict, type FileContent, invalid, type Keys, type Problem, readWholeContent} from '#lib'
import {confirmSetupCode, setupActor} from '#services/accounts'
import type {BackupProgressListener} from './progress.ts'
import {classifyRestoreError, type RestoreResult, restoreBackup, verifyRestorable} from './restore.ts'
import {chooseInstalledKeys, parseKeyFileForRestore, RestoreKeyError, saveRestoredKeys} from './restore-keys.ts'
import {isBackupEncryptedWith, WrongBackupKeyError} from './sealed-file.ts'
import {asTableOwner} from './unused-installation.ts'
import {withRestoreProgress} from './while-restoring.ts'

/** `file` is the backup's path on the server, and `keyFile` the uploaded key file of the old server. */
type RestoreInput = {code: string; file: string; keyFile: {content: FileContent} | null}

/**
 * Restores a backup during initial setup, after checking the setup code. The installation adopts the backup's keys.
 * @throws Refusal invalid for a wrong code or an unusable file; conflict if the installation is already in use
 */
export async function restoreDuringSetup(deps: Deps, caller: Caller, input: RestoreInput): Promise<RestoreResult> {
  await confirmSetupCode(deps, caller, input.code)
  const keys = await chooseKeys(deps, input)
  return withRestoreProgress(deps, (onProgress) => replaceInstallation(deps, caller, keys, input.file, onProgress))
}

function describeProblem({config}: Deps, file: string, error: unknown): Problem {
  const isAboutKeys = error instanceof RestoreKeyError || error instanceof WrongBackupKeyError
  const key = `backup.problem.${classifyRestoreError(error) ?? 'noFile'}`
  return {field: isAboutKeys ? 'keyFile' : 'file', message: {key, values: {file, secret: config.secretFile}}}
}

async function chooseKeys(deps: Deps, {file, keyFile}: RestoreInput): Promise<Keys> {
  try {
    if (!keyFile) return await chooseInstalledKeys(deps, file)
    return parseKeyFileForRestore(await readWholeContent(keyFile.content))
  } catch (error) {
    // An unreadable backup is reported together with a bad key file.
    const errors = [error]
    if (keyFile) await isBackupEncryptedWith(file, deps.keys).catch((other) => errors.unshift(other))
    throw invalid(errors.map((each) => describeProblem(deps, file, each)))
  }
}

async function replaceInstallation(
  deps: Deps,
  {address}: Caller,
  keys: Keys,
  file: string,
  onProgress: BackupProgressListener,
): Promise<RestoreResult> {
  // The whole file is validated first, so that no table is dropped for a backup that cannot be used.
  const verifiedHead = await verifyRestorable(deps.db, keys, file, onProgress).catch((error) => {
    throw invalid([describeProblem(deps, file, error)])
  })
  return asTableOwner(deps, async (owner) => {
    try {
      return await restoreBackup(owner, keys, file, {
        by: {actor: setupActor.name, address},
        verifiedHead,
        dataDir: deps.config.dataDir,
        onProgress,
        onStep(migration, at, of) {
          deps.log.info({migration, at, of}, 'upgrading the restored data')
          onProgress({step: 'upgrading', fraction: at / of})
        },
        async beforeFinish() {
          await saveRestoredKeys(deps.config.secretFile, keys)
          Object.assign(deps.keys, keys)
        },
      })
    } catch (error) {
      if (error instanceof DatabaseNotEmptyError) throw conflict('backup.problem.inUse')
      if (isTableAccessDenied(error)) throw conflict('backup.problem.notOwner')
      // After a failed restore, the database is reset to empty, so that the restore page can be used again.
      if (await isRestoring(owner)) await rebuildDatabase(owner, null, async () => false)
      throw error instanceof RestoreKeyError ? invalid([describeProblem(deps, file, error)]) : error
    }
  })
}
