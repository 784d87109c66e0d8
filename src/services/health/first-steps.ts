// What a new installation still lacks, on the administrator's home page until all of it is done; and a failed backup.
import {can} from '#core'
import {holdersOf, openUnits} from '#services/accounts'
import {isKeyCopied, lastBackup, makeBackupJob} from '#services/backup'
import {lastAttempt} from '#services/jobs'
import {isSettingStored, startPath} from '#services/settings'
import type {ReadTasks, Task} from '#services/tasks'

export const firstSteps: ReadTasks = async ({db, clock, config}, {ability}) => {
  if (config.demo || !can(ability, 'read', 'Health', {})) return []
  const today = clock.today()
  const [isNamed, administrators, isCopied, backup, heads] = await Promise.all([
    isSettingStored(db, 'office.name'),
    holdersOf(db, 'administrator', today),
    isKeyCopied(db),
    lastBackup(db),
    holdersOf(db, 'hr-head', today),
  ])
  const steps: [name: string, isDone: boolean, href: string][] = [
    ['office', isNamed, startPath],
    ['key', isCopied, '/health'],
    [config.backupDir ? 'backupNow' : 'backup', backup !== null, '/health'],
  ]
  const accounts: typeof steps = [
    ['hr', heads.length > 0, '/accounts/new'],
    ['administrator', administrators.length > 1, '/accounts/new'],
  ]
  // after the units, because a role needs one; the head of HR first, because she confirms the others
  if (accounts.some(([, isDone]) => !isDone) && (await openUnits(db, today)).length > 1) steps.push(...accounts)
  const tasks = steps.flatMap(([name, isDone, href]): Task[] =>
    isDone ? [] : [{label: {key: `health.first.${name}`}, about: {key: 'health.first.about'}, href}],
  )
  if (config.backupDir && (await lastAttempt(db, makeBackupJob))?.error)
    tasks.unshift({label: {key: 'health.backup.look'}, about: {key: 'health.title'}, href: '/health'})
  return tasks
}
