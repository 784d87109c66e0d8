// Ranks the tasks of all modules in one queue, used by the Today page and the navigation counts.
import {addDays, type Day} from '#thai'
import {filterActionableTasks, maxTaskItems, type Task} from './task.ts'

/** The headings of the Today page, in their order. */
export const taskHeadings = ['waiting', 'overdue', 'soon', 'later'] as const

/** Work that is due within this many days is under the heading `soon`. */
const soonDays = 7

/** Work that is due after more days than this is in the section `later`. */
const taskQueueLookaheadDays = 30

/** A task without a due date is ranked as if it were due in this many days. */
const undatedDays = 7

/** The kinds of row, most urgent first. */
const sections = ['running', 'signature', 'request', 'overdue', 'meeting', 'soon', 'later'] as const

export type TaskQueueSection = (typeof sections)[number]

/**
 * A task with its place on the Today page. If `isCounted` is true, the task is included in the number shown
 * beside its navigation menu entry.
 */
export type QueuedTask = Task & {section: TaskQueueSection; heading: (typeof taskHeadings)[number]; isCounted: boolean}

/** Expands a summary task into one task per record, if its source listed the records in `items`. */
function expandTaskItems(task: Task): Task[] {
  const {items, count: _, ...shared} = task
  return items?.length && items.length <= maxTaskItems ? items.map((item) => ({...shared, ...item})) : [task]
}

function chooseSection({isRunning, kind, dueOn, tone}: Task, today: Day): TaskQueueSection {
  if (isRunning) return 'running'
  if (kind === 'signature' || kind === 'request') return kind
  if (dueOn ? dueOn <= today : tone === 'breached') return 'overdue'
  return dueOn && dueOn > addDays(today, taskQueueLookaheadDays) ? 'later' : 'soon'
}

function chooseHeading(
  {isRunning, kind, notice, dueOn, isOverdueToday, cameOn, tone}: Task,
  today: Day,
): QueuedTask['heading'] {
  if (isRunning || kind === 'signature') return 'waiting'
  if (dueOn ? dueOn < today || isOverdueToday : tone === 'breached') return 'overdue'
  if (kind === 'request' || notice === 'meeting') return 'waiting'
  // Undated work that nobody has sent or asked for comes after the week's deadlines, so that it hides nothing overdue.
  if (!dueOn) return cameOn || notice ? 'waiting' : 'soon'
  return dueOn > addDays(today, soonDays) ? 'later' : 'soon'
}

/** Counts the records that tasks stand for. */
export const countTaskRecords = (tasks: readonly Task[]): number => tasks.reduce((sum, {count = 1}) => sum + count, 0)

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
  // An undated row, such as a breach to correct, gives way to a row of the same duty that has a date, such as its assignment.
  const datedDuties = new Set([...work].flatMap(({duty, dueOn, cameOn}) => (duty && (dueOn || cameOn) ? duty : [])))
  return tasks
    .filter((task) => (task.kind ? task.kind !== 'standing' && task.kind !== 'note' : work.has(task)))
    .flatMap((task) =>
      expandTaskItems(task).map((each): QueuedTask => {
        const section = task === nextMeeting ? 'meeting' : chooseSection(each, today)
        const heading = chooseHeading(each, today)
        return {...each, section, heading, isCounted: work.has(task) && heading !== 'later' && !each.isGoodPractice}
      }),
    )
    .filter(({duty, dueOn, cameOn}) => !duty || dueOn || cameOn || !datedDuties.has(duty))
    .sort(compareUrgency)
    .filter(createDuplicateFilter())
}

/**
 * Creates a filter that keeps one row for each duty and for each `record`, and one row for a record that several
 * summary tasks include.
 */
function createDuplicateFilter() {
  const firstLabels = new Map<string, string>()
  const isFirst = (key: string, {label}: Task) => firstLabels.getOrInsert(key, label.key) === label.key
  const records = new Set<string>()
  return (task: QueuedTask): boolean => {
    const {duty, form, about, record} = task
    if (record && records.has(record)) return false
    const isKept = duty ? isFirst(duty, task) : !form || !about || isFirst(`${form} ${JSON.stringify(about)}`, task)
    if (record && isKept) records.add(record)
    return isKept
  }
}
