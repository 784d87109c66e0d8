// Tells the administrator that the latest backup failed.
import {backupJobName} from '#services/backup'
import {findLastJobAttempt} from '#services/jobs'
import type {TaskLoader} from '#services/tasks'

/**
 * Returns a to-do item for the administrator if the latest backup failed. The Today page hides any item that has the
 * same URL as an entry of the setup checklist, so this item uses a URL of its own.
 */
export const failedBackupTasks: TaskLoader = async ({db, config}) =>
  !config.demo && config.backupDir && (await findLastJobAttempt(db, backupJobName))?.error
    ? [{label: {key: 'health.backup.look'}, about: {key: 'health.title'}, href: '/health#checks'}]
    : []
