// Tells the administrator that the latest backup failed.
import {makeBackupJob} from '#services/backup'
import {lastAttempt} from '#services/jobs'
import type {ReadTasks} from '#services/tasks'

/** Its address differs from that of the steps for setting up, because Today hides a task that leads where a step does. */
export const failedBackupTasks: ReadTasks = async ({db, config}) =>
  !config.demo && config.backupDir && (await lastAttempt(db, makeBackupJob))?.error
    ? [{label: {key: 'health.backup.look'}, about: {key: 'health.title'}, href: '/health#checks'}]
    : []
