// Counts the appraisals of a round that are pending at each step, and reminds the people responsible.

export {appraisalProgressRoutes} from './progress.routes.ts'
export {unagreedIndicatorsCondition} from './progress.store.ts'
export {sendAppraisalReminders} from './reminder.actions.ts'
export {appraisalReminderTasks} from './reminder.tasks.ts'
