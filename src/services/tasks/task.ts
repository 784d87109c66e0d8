import type {Message} from '#lib'
import type {Day} from '#thai'

/** `due` and `breached` wait for the reader. The others only inform him, and a count among them is not on Today. */
export type Tone = 'due' | 'breached' | 'info' | 'neutral'

/** One of the records that a count stands for. */
export type TaskItem = Pick<Task, 'verb' | 'dueOn' | 'cameOn' | 'tone' | 'isFromPaper'> & {about: Message; form: string}

/** A count of more records than this stays one row, which opens their list. */
export const maxItems = 20

/** A row of somebody's Today. Without `dueOn` it has waited since `cameOn`, or has no day at all. */
export type Task = {
  /**
   * Begins with a verb if it is something to do. Notifications and calendars know a task by this key, so it is a stored
   * value: under a new key everybody would be mailed the task again.
   */
  label: Message
  /** Its second line on Today. By default that is the name of its entry in the navigation. */
  about?: Message
  /** The record or list that the task is about. Notifications and calendars know a task by this address too. */
  href: string
  /** The form that finishes the task, if that is not at `href`. Today opens the form. */
  form?: string
  /** What Today and calendars say in place of `label`, if the next step can be named more exactly. */
  verb?: Message
  /** The label of the row that many such tasks share on Today. Set it if `label` differs from task to task. */
  groupLabel?: Message
  /**
   * Places the task on Today whatever its day and tone. A `request` comes from a person who waits for the answer. A `note`
   * is a link below the queue. A `standing` task needs no action now, and is left out.
   */
  kind?: 'signature' | 'request' | 'meeting' | 'note' | 'standing'
  /** All the records of a count. Today shows these in place of the count. */
  items?: TaskItem[]
  /** The task is to record what happened on paper, so 'Record from paper' lists it. */
  isFromPaper?: boolean
  /** `about` names no person and nothing secret, so a calendar on an outside server may show it. */
  isAboutPublic?: boolean
  /** How many things it stands for, if it names none of them. `dueOn` is then the earliest of their days. */
  count?: number
  dueOn?: Day | null
  cameOn?: Day
  /** By default `due`. */
  tone?: Tone
  /** It is notified, but is only a note on Today: it repeats another task, or the work is somebody else's. */
  isReminder?: true
  /** Its kind of notification, by default `other`. `none`: other tasks cover it, so it is no work of its own. */
  notice?: 'meeting' | 'decide' | 'returned' | 'asked' | 'none'
  /** Notifications show neither its label nor its link. */
  secret?: boolean
  /** It is notified as usual, but the administrator must not see that mail. For a count, this is about its latest. */
  unlisted?: boolean
  /** When the newest item of a count arrived, so that a new one is notified even if the count stays the same. */
  latest?: string | null
  /** Its module already puts this day into the reader's calendar, as it does for a meeting. */
  hasCalendarEntry?: boolean
  /** It is going on at this moment, and stands above all else on Today. */
  isRunning?: boolean
  /** After a change that leads to the page at `href`, this task is offered as the next task before any other. */
  isNextStep?: boolean
  /** Of a note, in the JSON of Today. */
  icon?: string
}

/** One task for `count` things, or none if there are none. */
export const countTask = (key: string, count: number, href: string, more?: Partial<Task>): Task[] =>
  count > 0 ? [{label: {key}, count, href, ...more}] : []

/** Adds the record to a task that counts exactly one record, so that Today can name the record and open its form. */
export const soleItem = (count: number, item: TaskItem): Pick<Task, 'items'> => (count === 1 ? {items: [item]} : {})

/** Reads the records of a count, but only if the count is small enough for Today to name them. */
export async function readItems(count: number, read: () => Promise<TaskItem[]>): Promise<Pick<Task, 'items'>> {
  if (count === 0 || count > maxItems) return {}
  const items = await read()
  // Somebody may have changed a record since the count was read.
  return items.length === count ? {items} : {}
}

export const waits = ({tone = 'due', count}: Task): boolean => (tone === 'due' || tone === 'breached') && count !== 0

/** All that the reader has to do, each thing once. */
export const toDo = (tasks: readonly Task[]): Task[] =>
  tasks.filter((task) => waits(task) && task.notice !== 'none' && !task.isReminder)
