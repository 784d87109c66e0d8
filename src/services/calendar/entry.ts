// What departments put into calendars. Strangers' servers read it: it names no person, and no subject that is secret.

import type {Caller, Deps} from '#core'
import type {Message} from '#lib'
import type {Task} from '#services/tasks'
import type {Day} from '#thai'

/** Both days inclusive. */
export type Days = {from: Day; to: Day}

export type CalendarEntry = {
  /** The same whatever changes: `meeting-<id>`. */
  key: string
  kind: 'meeting' | 'audit' | 'deadline'
  label: Message
  /** In place of `label`, where what is filled into it has two languages. */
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
  /** Words for one of the module's tasks that has a day. Without this, or for null, the task stands in no calendar. */
  deadline?(task: Task): {label: Message; href?: string} | null
  /** Those outside the days are dropped afterwards. */
  entries?(deps: Deps, caller: Caller, days: Days): Promise<CalendarEntry[]>
}

/** A task under its own label, unless something is filled into that. */
export const plainDeadline = ({label}: Task) => ({label: label.values ? {key: 'calendar.task'} : label})

declare module '#core' {
  interface Module {
    calendar?: CalendarSource
  }
}
