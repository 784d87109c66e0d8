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
  /** The record, which follows the label in the title. */
  about?: Message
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
  deadline?(task: Task): {label: Message; about?: Message; href?: string} | null
  /** May return entries outside `days`; those are dropped afterwards. */
  entries?(deps: Deps, caller: Caller, days: Days): Promise<CalendarEntry[]>
}

/** Names a task as Today does, with its record if that may be shown outside. A secret task is left out. */
export const plainDeadline = ({label, verb = label, about, isAboutPublic, secret, unlisted}: Task) =>
  secret || unlisted ? null : {label: verb, ...(about && isAboutPublic && {about})}

declare module '#core' {
  interface Module {
    calendar?: CalendarSource
  }
}
