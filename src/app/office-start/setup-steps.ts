// What a new installation still lacks. Its administrator sees the steps as one numbered list until all are done.
import {type Ability, can, type Deps} from '#core'
import {hasUnits} from '#modules/personnel'
import {canCreateFirstHrHead, listRoleHolderIds, staffRolesPath} from '#services/accounts'
import {findLastBackupTime, isKeyFileCopyConfirmed} from '#services/backup'
import {isSettingStored, officeSetupPath} from '#services/settings'
import type {SetupChecklist, TaskLoader} from '#services/tasks'

export const standardUnitsPath = `${officeSetupPath}/units`

const newAccountPath = '/accounts/new'
const firstHrHeadPath = `${officeSetupPath}#f-hrName`

/**
 * Loads the setup steps in order. The head of HR's account comes before other accounts, because the head of HR confirms
 * their roles.
 */
async function readSteps({db, clock, config}: Deps, ability: Ability) {
  if (config.demo || !can(ability, 'read', 'Health', {})) return []
  const today = clock.today()
  const [isNamed, isCopied, backup, areUnitsThere, heads, administrators] = await Promise.all([
    isSettingStored(db, 'office.name'),
    isKeyFileCopyConfirmed(db),
    findLastBackupTime(db),
    hasUnits(db),
    listRoleHolderIds(db, 'hr-head', today),
    listRoleHolderIds(db, 'administrator', today),
  ])
  const hrPath = heads.length === 0 && (await canCreateFirstHrHead(db)) ? firstHrHeadPath : newAccountPath
  const backupLabel = config.backupDir ? 'health.first.backupNow' : 'health.first.backup'
  return [
    {label: 'health.first.office', about: 'start.step.office', href: officeSetupPath, isDone: isNamed},
    {label: 'health.first.key', about: 'start.step.key', href: '/health', isDone: isCopied},
    {label: backupLabel, about: 'start.step.backup', href: '/health', isDone: backup !== null},
    {label: 'personnel.first.units', about: 'start.step.units', href: standardUnitsPath, isDone: areUnitsThere},
    {label: 'health.first.hr', about: 'start.step.hr', href: hrPath, isDone: heads.length > 0},
    {
      label: 'health.first.administrator',
      about: 'start.step.administrator',
      href: staffRolesPath,
      isDone: administrators.length > 1,
    },
  ]
}

export const setupSteps = async (ability: Ability, deps: Deps): Promise<SetupChecklist> => ({
  title: 'start.step.title',
  steps: await readSteps(deps, ability),
})

/**
 * Returns the incomplete setup steps as tasks, for notifications. Account steps are omitted until units
 * exist, because a role needs a unit.
 */
export const setupTasks: TaskLoader = async (deps, {ability}) => {
  const open = (await readSteps(deps, ability)).filter(({isDone}) => !isDone)
  const lacksUnits = open.some(({href}) => href === standardUnitsPath)
  return open
    .filter(({href}) => !lacksUnits || ![firstHrHeadPath, newAccountPath, staffRolesPath].includes(href))
    .map(({label, href}) => ({label: {key: label}, about: {key: 'health.first.about'}, href}))
}
