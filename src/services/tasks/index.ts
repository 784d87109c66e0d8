// A user's pending tasks. Modules supply the tasks, and the Today page, navigation, briefing, calendar and
// notifications read them.
export {collectAvailableTasks, collectTasks} from './collect.ts'
export {type FirstSteps, listIncompleteFirstSteps} from './first-steps.ts'
export {buildTaskQueue, type QueuedTask, taskQueueDays, type TaskQueueSection, expandTaskItems} from './queue.ts'
export {
  type AccountCaller,
  anyAudience,
  anyOfficial,
  allUsersAudience,
  type ReadTasks,
  type TaskSource,
  defineTaskSource,
  whoCan,
} from './source.ts'
export {countTask, maxTaskItems, loadTaskItems, singleTaskItem, type Task, type TaskItem, type TaskTone, filterActionableTasks, isTaskPending} from './task.ts'
