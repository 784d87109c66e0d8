import type {Message} from '#lib'
import type {Day} from '#thai'

/**
 * A task's urgency. `due` and `breached` need the user's action. `info` and `neutral` only inform, and a task with such
 * a tone, a `count` and no `kind` is not shown on the Today page. It only keeps its inbox in the navigation.
 */
export type TaskTone = 'due' | 'breached' | 'info' | 'neutral'

/** One of the records included in a task's `count`. */
export type TaskItem = Pick<Task, 'verb' | 'dueOn' | 'cameOn' | 'tone' | 'duty' | 'record'> & {
  about: Message
  form: string
}

/**
 * The most records that one task lists individually on the Today page. With more, the task is shown as a single row
 * that links to the full list.
 */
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
  /**
   * The path of the form that completes the task, if it differs from `href`. The Today page links straight to this
   * form.
   */
  form?: string
  /**
   * A more specific description of the next action. If set, the Today page and calendars show it instead of `label`.
   */
  verb?: Message
  /** The message key that words the `count` of days overdue on Today, if the record itself is due on another date. */
  lateLabel?: string
  /**
   * The Today page collapses many similar tasks into one row, and this is that row's label. Set it if the similar tasks
   * do not all have the same `label`.
   */
  groupLabel?: Message
  /**
   * Sets the task's position on the Today page regardless of its date and tone. A `request` comes from a person
   * awaiting an answer. A `note` is a link below the queue. A `standing` task needs no action now and is omitted.
   */
  kind?: 'signature' | 'request' | 'meeting' | 'note' | 'standing'
  /**
   * For a task that summarises several records, the complete list of those records. If it is set, the Today page shows
   * them individually instead of showing `count`.
   */
  items?: TaskItem[]
  /**
   * True if the task asks the user to enter an outcome from paper, other than a signature. Such tasks are listed below
   * the documents that are out for signature.
   */
  isFromPaper?: boolean
  /**
   * True if the task's `about` text names no person and nothing secret, so that it may be sent to an external calendar
   * service.
   */
  isAboutPublic?: boolean
  /** The number of records that a summary task stands for. `dueOn` is then their earliest due date. */
  count?: number
  dueOn?: Day | null
  /** The instant on `dueOn` at which a deadline ends, if it is counted in hours. */
  dueAt?: string
  /** Set by `collectTasks` on the day on which `dueAt` passes, from that instant. */
  isOverdueToday?: true
  cameOn?: Day
  /** Identifies the obligation. If several tasks have the same value, the Today page shows only the most urgent. */
  duty?: string
  /**
   * The ID of a record that can have several open steps. The Today page shows only the most urgent of them, while
   * notifications and calendars have them all.
   */
  record?: string
  /** True for a departure from good practice that has no deadline. The navigation does not count it. */
  isGoodPractice?: true
  /** The task's urgency. Defaults to `due`. */
  tone?: TaskTone
  /**
   * Set for a task that only reminds the user, because it repeats another task or is someone else's work. It still
   * triggers a notification, but the Today page shows it as a note.
   */
  isReminder?: true
  /** The notification category, `other` by default. A task with `none` is not notified. */
  notice?: 'meeting' | 'decide' | 'returned' | 'asked' | 'none'
  /** Hides the task's label and link in notifications. */
  secret?: boolean
  /** Hides the task's label and link in notifications, as `secret` does, but keeps its date in the user's calendar. */
  isDiscreet?: true
  /**
   * Hides the task's notification email from the administrator's pages. For a task that summarises several records
   * (`count`), set this according to the newest record.
   */
  unlisted?: boolean
  /**
   * For a task that summarises several records, the time at which the newest record arrived. This lets a new record
   * trigger a notification even if another was finished and `count` is unchanged.
   */
  latest?: string | null
  /** True if the module already adds this date to the user's calendar, as it does for a meeting. */
  hasCalendarEntry?: boolean
  /** True if the activity is in progress now, which puts the task at the top of the Today page. */
  isRunning?: boolean
  /** True if the task is offered on its record's page (`href`) when the user lands there after saving a form. */
  isNextStep?: boolean
}

/** Returns one summary task for `count` records, or no task if the count is 0. */
export const buildSummaryTask = (key: string, count: number, href: string, more?: Partial<Task>): Task[] =>
  count > 0 ? [{label: {key}, count, href, ...more}] : []

/**
 * Returns the `items` property for a summary task that covers exactly one record, so that the Today page can name the
 * record and link to its form. Returns an empty object for any other count.
 */
export const buildTaskItemsIfSingle = (count: number, item: TaskItem): Pick<Task, 'items'> =>
  count === 1 ? {items: [item]} : {}

/** Loads the records of a summary task, but only if there are few enough to list on the Today page. */
export async function loadTaskItems(count: number, read: () => Promise<TaskItem[]>): Promise<Pick<Task, 'items'>> {
  if (count === 0 || count > maxTaskItems) return {}
  const items = await read()
  // Omit the items if their number differs from `count`. That happens when someone changes a record between the two
  // queries.
  return items.length === count ? {items} : {}
}

export const isTaskPending = ({tone = 'due', count}: Task): boolean =>
  (tone === 'due' || tone === 'breached') && count !== 0

/** Returns the tasks that need the user's action, without reminders. */
export const filterActionableTasks = (tasks: readonly Task[]): Task[] =>
  tasks.filter((task) => isTaskPending(task) && !task.isReminder)
