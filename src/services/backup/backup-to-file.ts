// The backup that the command line writes to a file of the administrator's choice.
import type {Deps} from '#core'
import {type BackupResult, makeBackup} from './backup.ts'
import {createExpiredBackupRemover} from './expired-backups.ts'
import type {BackupProgressListener} from './progress.ts'

/** Writes a backup like `makeBackup`, and deletes expired nightly backups first if it needs their room. */
export const backUpToFile = (deps: Deps, path: string, onProgress?: BackupProgressListener): Promise<BackupResult> =>
  makeBackup(deps, path, onProgress, createExpiredBackupRemover(deps))
