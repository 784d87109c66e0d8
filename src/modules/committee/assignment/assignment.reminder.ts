import type {ReminderKind} from '#services/reminders'
import {type AssignedTask, listOwnAssignedTasks} from './assignment.store.ts'
import {assignedTaskPath, truncateToOneLine} from './assignment.ts'

export const taskReminder: ReminderKind<AssignedTask> = {
  async listOwed({db}, {ability}, ids) {
    const wanted = new Set(ids)
    return (await listOwnAssignedTasks(db, ability)).filter(({id, doneOn}) => doneOn === null && wanted.has(id))
  },
  describe: async ({id, what, committeeName, secrecy, dueOn}) => ({
    name: secrecy === 'open' ? `${truncateToOneLine(what)} · ${committeeName}` : null,
    href: assignedTaskPath(id),
    dueOn,
  }),
}
