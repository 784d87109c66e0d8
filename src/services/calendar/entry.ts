// What modules put into calendars. Outside servers read it, so it names no person and no secret subject.

import type {Caller, Deps} from '#core'
import type {Message} from '#lib'
import type {Task} from '#services/tasks'
import type {Day} from '#thai'

/** Both days inclusive. */
export type Days = {from: Day; to: Day}

export type CalendarEntry = {
  /** A stable id, such as `meeting-<id>`. */
  key: string
  kind: 'meeting' | 'audit' | 'deadline'
  label: Message
  /** Replaces `label` in English, where the values filled into it differ by language. */
  english?: Message
  note?: Message
  place?: Message
  href: string
  day: Day
  /** Of an entry of several days. */
  lastDay?: Day
  /** `09:30` in Bangkok; without it the entry takes whole days. */
  startsAt?: string
  status?: 'tentative' | 'cancelled'
  /** Grows with each change. Where the record has no such number, the feed counts its own changes. */
  sequence?: number
}

type CalendarSource = {
  /** The label of one of the module's tasks that has a due date. Without this, or for null, the task is left out. */
  deadline?(task: Task): {label: Message; href?: string} | null
  /** May return entries outside `days`; those are dropped afterwards. */
  entries?(deps: Deps, caller: Caller, days: Days): Promise<CalendarEntry[]>
}

/** Uses the task's own label, or a generic one when values are filled into it. A secret is left out. */
export const plainDeadline = ({label, secret, unlisted}: Task) =>
  secret || unlisted ? null : {label: label.values ? {key: 'calendar.task'} : label}

declare module '#core' {
  interface Module {
    calendar?: CalendarSource
  }
}
