// What departments put into calendars. Strangers' servers read it: it names no person, and no subject that is secret.
import type {Message} from '../refusal.ts'
import type {Day} from '../thai/day.ts'

/** Both days inclusive. */
export type Days = {from: Day; to: Day}

export type CalendarEntry = {
  /** The same whatever changes: `meeting-<id>`. */
  key: string
  kind: 'meeting' | 'audit' | 'deadline'
  label: Message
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
