// The entries that modules add to calendar feeds. External servers read the feeds, so an entry must not name a person
// or a confidential subject.

import type {Caller, Deps} from '#core'
import type {Message} from '#lib'
import type {Task} from '#services/tasks'
import type {Day} from '#thai'

/** A date range that includes its start and end dates. */
export type CalendarRange = {from: Day; to: Day}

export type CalendarEntry = {
  /** A stable id, such as `meeting-<id>`. */
  key: string
  kind: 'meeting' | 'audit' | 'deadline'
  label: Message
  /** The label for English readers. Set it if the values inserted into `label` differ between Thai and English. */
  english?: Message
  /** The name of the record, appended to the label in the entry's title. */
  about?: Message
  note?: Message
  place?: Message
  href: string
  day: Day
  /** The end date of an entry that spans several days. */
  lastDay?: Day
  /** The start time in Bangkok, such as `09:30`. Without it, the entry is an all-day event. */
  startsAt?: string
  status?: 'tentative' | 'cancelled'
  /**
   * The iCalendar sequence number, which increases with each change. If omitted, the feed's own revision counter is
   * used.
   */
  sequence?: number
}

type CalendarSource = {
  /**
   * Returns the calendar label for one of the module's tasks with a due date. If this hook is missing or returns null,
   * the task is not in the calendar.
   */
  deadline?(task: Task): {label: Message; about?: Message; href?: string} | null
  /**
   * Lists the module's calendar entries for the caller. Entries outside `days` are allowed and are filtered out
   * afterwards.
   */
  entries?(deps: Deps, caller: Caller, days: CalendarRange): Promise<CalendarEntry[]>
}

/**
 * Builds the calendar label for a task's deadline, in the same words as on the Today page. The label includes the name
 * of the task's record only if that name is public. Returns null for a confidential task.
 */
export const defaultDeadlineLabel = ({label, verb = label, about, isAboutPublic, secret, unlisted}: Task) =>
  secret || unlisted ? null : {label: verb, ...(about && isAboutPublic && {about})}

declare module '#core' {
  interface Module {
    calendar?: CalendarSource
  }
}
