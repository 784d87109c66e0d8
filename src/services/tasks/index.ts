// A user's pending tasks. Modules supply the tasks, and the Today page, navigation, briefing, calendar and
// notifications read them.
export {availableTasks, collectTasks} from './collect.ts'
export {type FirstSteps, openFirstSteps} from './first-steps.ts'
export {buildQueue, type QueuedTask, queueDays, type Section, splitIntoItems} from './queue.ts'
export {
  type AccountCaller,
  anyOf,
  anyOfficial,
  everybody,
  type ReadTasks,
  type TaskSource,
  tasksFor,
  whoCan,
} from './source.ts'
export {countTask, maxItems, readItems, soleItem, type Task, type TaskItem, type Tone, toDo, waits} from './task.ts'
