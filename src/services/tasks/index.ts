// A user's pending tasks. Modules supply the tasks, and the Today page, navigation, briefing, calendar and
// notifications read them.
export {collectAvailableTasks, collectTasks, hasExpiredToday, isInstantOverdue} from './collect.ts'
export {defineDeadlineSource, listOverdueDeadlines, summariseAsOneLine, summariseOverdueDeadlines} from './deadline.ts'
export {listIncompleteSetupChecklists, type SetupChecklist} from './first-steps.ts'
export {
  buildTaskQueue,
  countTaskRecords,
  type QueuedTask,
  type TaskQueueSection,
  taskHeadings,
} from './queue.ts'
export {
  allOfficialsAudience,
  allUsersAudience,
  audienceWithPermission,
  type CallerWithAccount,
  combineTaskAudiences,
  type DeadlineList,
  defineTaskSource,
  type OverdueSummary,
  type TaskLoader,
  type TaskSource,
} from './source.ts'
export {
  buildSummaryTask,
  buildTaskItemsIfSingle,
  filterActionableTasks,
  isTaskPending,
  loadTaskItems,
  maxTaskItems,
  type Task,
  type TaskItem,
  type TaskTone,
} from './task.ts'
