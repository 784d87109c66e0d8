// How many forms of a round wait at each step, and reminders to those they wait for.

export {progressRoutes} from './progress.routes.ts'
export {agreeing} from './progress.store.ts'
export {remind} from './reminder.actions.ts'
export {reminderTasks} from './reminder.tasks.ts'
