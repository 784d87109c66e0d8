import type {TaskLoader} from '#services/tasks'
import {lacksRecoveryCodes} from './mfa.store.ts'
import {mfaPaths} from './mfa.ts'

/** Asks for new recovery codes when a user has spent the last one, or a restore has ended them. */
export const recoveryCodeTasks: TaskLoader = async ({db}, {actor}) =>
  (await lacksRecoveryCodes(db, actor.accountId))
    ? [{label: {key: 'factor.task.newCodes'}, about: {key: 'factor.task.noCodes'}, href: mfaPaths.own}]
    : []
