// Encrypted one-file backups of the whole database, made nightly or on demand, and their restore.
import {canSome, hasRole, type Module} from '#core'
import {audienceWithPermission, defineTaskSource} from '#services/tasks'
import {runBackupJob} from './backup.job.ts'
import {backupJobName, backupSubject, selectBackupIds} from './backup.store.ts'
import {restoreRoutes} from './restore.routes.ts'
import {restoreReviewTasks} from './restore-review.ts'

declare module '#core' {
  interface Permissions {
    Backup: 'read' | 'make'
  }
}

export {recordBackup} from './backup.job.ts'
export {
  backupJobName,
  findFirstEventTime,
  findLastBackupTime,
  isKeyFileCopyConfirmed,
  listRecordedBackupFiles,
} from './backup.store.ts'
export {makeBackup} from './backup.ts'
export {backUpToFile} from './backup-to-file.ts'
export {isEarlierBackup, listBackupsOfThisInstallation} from './existing-files.ts'
export {readBackupRetention} from './expired-backups.ts'
export {estimateBackupBytes, isNoSpaceCode, recommendedFreeBytes} from './free-space.ts'
export {type BackupProgressListener, formatBackupProgress} from './progress.ts'
export {isSetupUpload} from './restore.routes.ts'
export {classifyRestoreError, restoreBackup} from './restore.ts'
export {parseKeyFileForRestore, saveRestoredKeys} from './restore-keys.ts'
export {findUnreviewedRestore, recordRestoreReview} from './restore-review.ts'
export {adoptKeysIfUnused} from './unused-installation.ts'
export {backUpBeforeUpgrade} from './upgrade-copy.ts'
export {refuseWhileRestoring} from './while-restoring.ts'

export const backup: Module = {
  name: 'backup',
  publicRoutes: restoreRoutes,
  pages: {under: ['health'], read: async () => (await import('./backup.routes.ts')).backupRoutes},
  abilities({actor, allow}) {
    if (hasRole(actor, 'administrator') || actor.kind === 'console') allow(['read', 'make'], backupSubject)
  },
  records: {
    [backupSubject]: {
      label: 'backup.one',
      readable: (db, ability) => (canSome(ability, 'read', backupSubject) ? selectBackupIds(db) : null),
    },
  },
  tasks: [defineTaskSource(audienceWithPermission('make', backupSubject), restoreReviewTasks)],
  jobs: {[backupJobName]: runBackupJob},
}
