// Tells the administrator that the latest backup failed.
import {makeBackupJob} from '#services/backup'
import {findLastJobAttempt} from '#services/jobs'
import type {ReadTasks} from '#services/tasks'

/**
 * Returns a task if the latest backup failed. Its link differs from the links of the setup steps, because the Today
 * page hides a task that has the same link as a step.
 */
export const failedBackupTasks: ReadTasks = async ({db, config}) =>
  !config.demo && config.backupDir && (await findLastJobAttempt(db, makeBackupJob))?.error
    ? [{label: {key: 'health.backup.look'}, about: {key: 'health.title'}, href: '/health#checks'}]
    : []
