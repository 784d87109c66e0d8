// Mandates, which are orders that let someone decide on another's behalf (by delegation, acting for a head or acting in
// a position), and orders that assign roles.

import {canSome, hasRole, type Module} from '#core'
import {rolesNotifiedOfGrantByOrder} from '#services/accounts'
import {
  audienceWithPermission,
  buildSummaryTask,
  combineTaskAudiences,
  defineTaskSource,
  type TaskLoader,
} from '#services/tasks'
import {abilities} from './abilities.ts'
import {mandateConsistency} from './mandate.invariants.ts'
import {mandates as allMandates, visibleMandates} from './mandate.store.ts'
import {mandatePath, mandateState, mandatesPath} from './mandate.ts'
import {endOrderMandatesOfRelinkedAccounts} from './mandate-by-order.ts'
import {loadRoleAppointmentOrderTasks} from './role-order.tasks.ts'
import {listStalledMandates} from './stalled-mandates.ts'

export {loadDelegableMatters} from './delegable.ts'
export {confirmMandate, loadUnitAndSubordinateIds, recordMandate} from './mandate.actions.ts'
export {listMandates, type MandateRow} from './mandate.store.ts'
export {type MandateState, mandateEndDate, mandatePath, mandateState} from './mandate.ts'
export {
  createMandateByOrder,
  endMandatesByOrder,
  endMandatesOfOfficials,
  endOrderMandatesForOfficials,
  listMandatesInPeriod,
  postponeMandates,
  restoreMandate,
  updateMandateCitations,
} from './mandate-by-order.ts'

const mandateTasks: TaskLoader = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'confirm', 'Mandate')) return []
  const rows = await visibleMandates(db, ability)
  const items = rows
    .filter((row) => mandateState(row, clock.today()) === 'waiting')
    .map(({id, orderNumber, accountOwner}) => ({
      about: {key: 'mandate.tileAbout', values: {name: accountOwner, number: orderNumber}},
      form: mandatePath(id),
    }))
  return buildSummaryTask('mandate.tile', items.length, mandatesPath, {items})
}

export const mandates: Module = {
  name: 'mandates',
  pages: {
    under: ['mandates', 'role-orders'],
    async read() {
      const {mandateRoutes} = await import('./mandate.routes.ts')
      const {roleOrderRoutes} = await import('./role-order.routes.ts')
      return (router, deps) => {
        mandateRoutes(router, deps)
        roleOrderRoutes(router, deps)
      }
    },
  },
  lists: async () => [
    (await import('./mandate.list.ts')).mandateList,
    (await import('./role-order.list.ts')).roleOrderList,
  ],
  abilities,
  invariants: [mandateConsistency],
  listeners: [{hears: ['Account'], listen: endOrderMandatesOfRelinkedAccounts}],
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  tasks: [
    {concerns: audienceWithPermission('confirm', 'Mandate'), read: mandateTasks},
    defineTaskSource(
      combineTaskAudiences(audienceWithPermission('record', 'RoleGrant'), ({actor}) =>
        hasRole(actor, ...rolesNotifiedOfGrantByOrder),
      ),
      loadRoleAppointmentOrderTasks,
    ),
  ],
  stalledRequests: listStalledMandates,
  documents: {
    mandate: {paperForm: {label: 'mandate.paperForm', href: '/mandates/new', permission: ['record', 'Mandate']}},
    'role-order': {paper: {'role-ordered': async () => (await import('./role-order.act.ts')).roleOrderOnPaperHandler}},
  },
  nav: [
    {
      label: 'mandate.title',
      href: mandatesPath,
      group: 'office',
      order: 1,
      shows: (ability) => canSome(ability, 'record', 'Mandate') || canSome(ability, 'confirm', 'Mandate'),
    },
  ],
  records: allMandates.record,
}
