// Each person's meetings, audits and deadlines, for the calendar that he uses anyway.
import {later} from '../later.ts'
import type {Slice} from '../slice.ts'

export type {CalendarEntry, Days} from './entry.ts'

export const entriesBetween = later(async () => (await import('./entries.ts')).entriesBetween)
export const entryForMail = later(async () => (await import('./ics.ts')).entryForMail)

export const calendar: Slice = {
  name: 'calendar',
}
