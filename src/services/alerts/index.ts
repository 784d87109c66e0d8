// Alerts report sensitive actions that one person took alone. An alert is shown to the oversight officers until an
// uninvolved officer acknowledges it.
import {canSome, type Module} from '#core'
import {audienceWithPermission, combineTaskAudiences, type TaskLoader} from '#services/tasks'
import {alertStorageListener, canReadAlerts, listReadableAlerts} from './alert.store.ts'
import {abilities, alertsPath} from './alert.ts'

export {alertRows} from './alert.page.ts'
export {
  hasUnverifiedRoleGrant,
  isTrustedVerifier,
  listAccountsWithUnverifiedRole,
  listReadableAlerts,
} from './alert.store.ts'
export {formatAlertValue, initialOverseerRoles, overseerRoles} from './alert.ts'

const alertTasks: TaskLoader = async (deps, {ability, actor}) => {
  const acknowledges = canSome(ability, 'acknowledge', 'Alert')
  if (!acknowledges && !canSome(ability, 'follow', 'Alert')) return []
  const all = await listReadableAlerts(deps, ability, {isOpen: true})
  const open = all.filter(({causedBy}) => causedBy !== actor.accountId)
  if (!open[0]) return []
  const isTask = acknowledges && open.some(({concerns}) => concerns !== actor.accountId)
  const news = {count: open.length, latest: open[0].raisedAt, unlisted: true}
  return [{label: {key: 'alert.tile'}, href: alertsPath, ...news, ...(!isTask && {isReminder: true})}]
}

export const alerts: Module = {
  name: 'alerts',
  pages: {under: ['alerts'], read: async () => (await import('./alert.routes.ts')).alertRoutes},
  abilities,
  listeners: [alertStorageListener],
  tasks: [
    {
      concerns: combineTaskAudiences(
        audienceWithPermission('acknowledge', 'Alert'),
        audienceWithPermission('follow', 'Alert'),
      ),
      read: alertTasks,
    },
  ],
  nav: [{label: 'alert.many', href: alertsPath, group: 'office', order: 5, hidden: 'when-empty', shows: canReadAlerts}],
}
