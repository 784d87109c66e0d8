import {type Caller, canSome, type Deps, hasRole} from '#core'
import {
  hasOtherRoleHolder,
  listRoleGrantsToConfirm,
  rolesNotifiedOfGrantByOrder,
  selectGrantsConfirmedByOrder,
  usualGrantConfirmerRoles,
} from '#services/accounts'
import type {Task} from '#services/tasks'
import {addDays} from '#thai'
import {roleOrdersPath} from './role-order.ts'

const shownDays = 14

/**
 * Builds two tasks about roles granted by a signed order. One asks HR to record the order for roles that still await
 * confirmation. The other tells the signer's office about recently recorded orders.
 */
export async function loadRoleAppointmentOrderTasks(
  {db, clock}: Deps,
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
): Promise<Task[]> {
  const today = clock.today()
  const tasks: Task[] = []
  const waiting = canSome(ability, 'record', 'RoleGrant')
    ? await listRoleGrantsToConfirm(db, ability, today, 'record')
    : []
  if (waiting.length > 0) {
    const tone = (await hasOtherRoleHolder(db, usualGrantConfirmerRoles, [], today, {used: true})) ? 'info' : 'due'
    tasks.push({label: {key: 'identity.order.waiting'}, count: waiting.length, href: `${roleOrdersPath}/new`, tone})
  }
  if (!hasRole(actor, ...rolesNotifiedOfGrantByOrder)) return tasks
  const recent = await selectGrantsConfirmedByOrder(db, ability)
    .where('recordedOn', '>=', addDays(today, -shownDays))
    .execute()
  const latest = recent[0]?.confirmedAt
  if (!latest) return tasks
  const label = {key: 'identity.order.told'}
  return [...tasks, {label, count: recent.length, href: roleOrdersPath, isReminder: true, latest}]
}
