import {type Caller, type Deps, hasRole} from '#core'
import type {Task} from '#services/tasks'
import {listUnlinkedHrAccounts} from './person.store.ts'

/**
 * Lists a reminder for each HR user whose account is not linked to their own personnel file. Without that link, Mukda
 * cannot reliably stop the user from editing their own file. The reminders go to the administrator, who links accounts,
 * and to the chief auditor.
 */
export async function unlinkedHrAccountTasks({db, clock}: Deps, {actor}: Caller): Promise<Task[]> {
  if (!hasRole(actor, 'administrator', 'chief-auditor')) return []
  const unlinked = await listUnlinkedHrAccounts(db, clock.today())
  return unlinked.map(({id, name}) => ({
    label: {key: 'identity.untied.tile'},
    about: {key: 'identity.untied.about', values: {name}},
    href: hasRole(actor, 'administrator') ? `/accounts/${id}/person` : '/help/reference/second-person',
    isReminder: true,
    notice: 'none',
  }))
}
