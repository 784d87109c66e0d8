// A user's pending tasks. Modules supply the tasks, and the Today page, navigation, briefing, calendar and
// notifications read them.
export {collectAvailableTasks, collectTasks} from './collect.ts'
export {type FirstSteps, listIncompleteFirstSteps} from './first-steps.ts'
export {buildTaskQueue, expandTaskItems, type QueuedTask, type TaskQueueSection, taskQueueDays} from './queue.ts'
export {
  type AccountCaller,
  allUsersAudience,
  anyAudience,
  anyOfficial,
  defineTaskSource,
  type ReadTasks,
  type TaskSource,
  whoCan,
} from './source.ts'
export {
  countTask,
  filterActionableTasks,
  isTaskPending,
  loadTaskItems,
  maxTaskItems,
  singleTaskItem,
  type Task,
  type TaskItem,
  type TaskTone,
} from './task.ts'
