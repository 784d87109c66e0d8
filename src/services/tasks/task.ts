import type {Message} from '#lib'
import type {Day} from '#thai'

/**
 * A task's urgency. `due` and `breached` need the user's action. `info` and `neutral` only inform, and a task with such
 * a tone and a `count` is not shown on the Today page.
 */
export type TaskTone = 'due' | 'breached' | 'info' | 'neutral'

/** One of the records included in a task's `count`. */
export type TaskItem = Pick<Task, 'verb' | 'dueOn' | 'cameOn' | 'tone' | 'isFromPaper'> & {about: Message; form: string}

/** A task that counts more records than this stays a single row, which links to their list. */
export const maxTaskItems = 20

/** A row on a user's Today page. A task without `dueOn` has been waiting since `cameOn`, or has no date. */
export type Task = {
  /**
   * The task's title, which begins with a verb if action is needed. Notifications and calendars identify a task by this
   * message key, so changing the key would email the task to everyone again.
   */
  label: Message
  /** The task's second line on the Today page. Defaults to the name of the task's navigation entry. */
  about?: Message
  /**
   * The path of the record or list that the task is about. Notifications and calendars also use it to identify the
   * task.
   */
  href: string
  /** The form that finishes the task, if that is not at `href`. Today opens the form. */
  form?: string
  /** What Today and calendars say in place of `label`, if the next step can be named more exactly. */
  verb?: Message
  /** The label of the row that many such tasks share on Today. Set it if `label` differs from task to task. */
  groupLabel?: Message
  /**
   * Sets the task's position on the Today page regardless of its date and tone. A `request` comes from a person
   * awaiting an answer. A `note` is a link below the queue. A `standing` task needs no action now and is omitted.
   */
  kind?: 'signature' | 'request' | 'meeting' | 'note' | 'standing'
  /** All the records included in `count`. The Today page shows them instead of the count. */
  items?: TaskItem[]
  /** The task is to record what happened on paper, so 'Record from paper' lists it. */
  isFromPaper?: boolean
  /** `about` names no person and nothing secret, so a calendar on an outside server may show it. */
  isAboutPublic?: boolean
  /** The number of records that a summary task stands for. `dueOn` is then their earliest due date. */
  count?: number
  dueOn?: Day | null
  cameOn?: Day
  /** The task's urgency. Defaults to `due`. */
  tone?: TaskTone
  /**
   * Marks a task that triggers a notification but is only a note on the Today page, because it repeats another task or
   * is someone else's work.
   */
  isReminder?: true
  /**
   * The notification category, `other` by default. `none` means that other tasks cover this task, so it is neither
   * notified nor counted as work.
   */
  notice?: 'meeting' | 'decide' | 'returned' | 'asked' | 'none'
  /** Hides the task's label and link in notifications. */
  secret?: boolean
  /**
   * Hides the task's notification email from the administrator. For a task with a `count`, this refers to its latest
   * record.
   */
  unlisted?: boolean
  /** When the newest item of a count arrived, so that a new one is notified even if the count stays the same. */
  latest?: string | null
  /** True if the module already adds this date to the user's calendar, as it does for a meeting. */
  hasCalendarEntry?: boolean
  /** True if the activity is in progress now, which puts the task at the top of the Today page. */
  isRunning?: boolean
  /** After a change that leads to the page at `href`, this task is offered as the next task before any other. */
  isNextStep?: boolean
  /** The icon of a `note` task, in the JSON of the Today page. */
  icon?: string
}

/** Returns one summary task for `count` records, or no task if the count is 0. */
export const countTask = (key: string, count: number, href: string, more?: Partial<Task>): Task[] =>
  count > 0 ? [{label: {key}, count, href, ...more}] : []

/** Adds the record to a task that counts exactly one record, so that Today can name the record and open its form. */
export const singleTaskItem = (count: number, item: TaskItem): Pick<Task, 'items'> =>
  count === 1 ? {items: [item]} : {}

/** Loads the records of a summary task, but only if there are few enough to list on the Today page. */
export async function loadTaskItems(count: number, read: () => Promise<TaskItem[]>): Promise<Pick<Task, 'items'>> {
  if (count === 0 || count > maxTaskItems) return {}
  const items = await read()
  // Somebody may have changed a record since the count was read.
  return items.length === count ? {items} : {}
}

export const isTaskPending = ({tone = 'due', count}: Task): boolean =>
  (tone === 'due' || tone === 'breached') && count !== 0

/** Returns the tasks that need the user's action, without reminders and tasks covered by other tasks. */
export const filterActionableTasks = (tasks: readonly Task[]): Task[] =>
  tasks.filter((task) => isTaskPending(task) && task.notice !== 'none' && !task.isReminder)
