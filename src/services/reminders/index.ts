// Lets a user remind the people who are responsible for some records. Each of them gets one task on the Today page.
import type {Module} from '#core'
import {allUsersAudience, defineTaskSource} from '#services/tasks'
import {reminderTasks} from './reminder.tasks.ts'

export {planReminders} from './reminder.actions.ts'
export type {ReminderKind} from './reminder.ts'

export const reminders: Module = {
  name: 'reminders',
  pages: {under: ['reminders'], read: async () => (await import('./reminder.routes.ts')).reminderRoutes},
  lists: async () => (await import('./reminder.list.ts')).lists,
  tasks: [defineTaskSource(allUsersAudience, reminderTasks)],
}
