// Ranks the tasks of all modules in one queue, used by the Today page, the navigation counts and the next-task
// suggestion.
import {addDays, type Day} from '#thai'
import {filterActionableTasks, maxTaskItems, type Task} from './task.ts'

/** Work that is due after more days than this is not in the queue yet. */
export const taskQueueLookaheadDays = 30

/** A task without a due date is ranked as if it were due in this many days. */
const undatedDays = 7

/** The sections of the queue, in their order. `later` is not shown until the reader asks for it. */
const sections = ['running', 'signature', 'request', 'overdue', 'meeting', 'soon', 'later'] as const

export type TaskQueueSection = (typeof sections)[number]

/**
 * A task with its section in the Today page's queue. If `isCounted` is true, the task is included in the number shown
 * beside its navigation menu entry.
 */
export type QueuedTask = Task & {section: TaskQueueSection; isCounted: boolean}

/** Expands a summary task into one task per record, if its source listed the records in `items`. */
export function expandTaskItems(task: Task): Task[] {
  const {items, count: _, ...shared} = task
  return items?.length && items.length <= maxTaskItems ? items.map((item) => ({...shared, ...item})) : [task]
}

function chooseSection({isRunning, kind, dueOn, tone}: Task, today: Day): TaskQueueSection {
  if (isRunning) return 'running'
  if (kind === 'signature' || kind === 'request') return kind
  if (dueOn ? dueOn <= today : tone === 'breached') return 'overdue'
  return dueOn && dueOn > addDays(today, taskQueueLookaheadDays) ? 'later' : 'soon'
}

const compareDays = (one: Day, other: Day): number => Number(one > other) - Number(one < other)

/** Returns the tasks that the user must act on, without duplicates, most urgent first. */
export function buildTaskQueue(tasks: readonly Task[], today: Day): QueuedTask[] {
  const work = new Set(filterActionableTasks(tasks))
  const [nextMeeting] = tasks
    .filter(({kind, isRunning}) => kind === 'meeting' && !isRunning)
    .sort((one, other) => `${one.dueOn}`.localeCompare(`${other.dueOn}`))
  const undatedOn = addDays(today, undatedDays)
  const compareUrgency = (one: QueuedTask, other: QueuedTask) =>
    sections.indexOf(one.section) - sections.indexOf(other.section) ||
    compareDays(one.dueOn ?? undatedOn, other.dueOn ?? undatedOn) ||
    compareDays(one.cameOn ?? undatedOn, other.cameOn ?? undatedOn)
  return tasks
    .filter((task) => (task.kind ? task.kind !== 'standing' && task.kind !== 'note' : work.has(task)))
    .flatMap((task) =>
      expandTaskItems(task).map((each): QueuedTask => {
        const section = task === nextMeeting ? 'meeting' : chooseSection(each, today)
        return {...each, section, isCounted: work.has(task) && section !== 'later'}
      }),
    )
    .sort(compareUrgency)
    .filter(createDuplicateFilter())
}

/**
 * Creates a filter that keeps one row per record when several summary tasks include it, such as a referral that is
 * overdue and also has a reminder.
 */
function createDuplicateFilter() {
  const firstLabels = new Map<string, string>()
  return ({form, about, label}: QueuedTask): boolean =>
    !form || !about || firstLabels.getOrInsert(`${form} ${JSON.stringify(about)}`, label.key) === label.key
}
