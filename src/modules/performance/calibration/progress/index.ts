// Counts the appraisals of a round that are pending at each step, and reminds the people responsible.

export {progressRoutes} from './progress.routes.ts'
export {agreeing} from './progress.store.ts'
export {remind} from './reminder.actions.ts'
export {reminderTasks} from './reminder.tasks.ts'
