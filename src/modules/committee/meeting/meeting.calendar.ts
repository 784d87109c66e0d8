// Calendar entries for meetings. An entry never includes the agenda, and the entry of an inquiry committee shows only
// the date and time.
import {type Caller, can, canSome, type Deps, type Reader} from '#core'
import type {CalendarEntry, CalendarRange} from '#services/calendar'
import {listMeetingsInDateRange, type MeetingRow, meetingById} from './meeting.store.ts'
import {isInquiryCommittee, meetingPath, meetingSubject} from './meeting.ts'
import {listSeatsOnDate} from './seat.store.ts'

function toCalendarEntry(row: MeetingRow): CalendarEntry {
  const {id, committeeName: committee, number, year, heldOn: day, startsAt, state} = row
  const entry: CalendarEntry = {
    key: `meeting-${id}`,
    kind: 'meeting',
    label: {key: 'calendar.meeting.nameless'},
    note: {key: 'calendar.meeting.note', values: {day, startsAt}},
    href: meetingPath(id),
    day,
    startsAt,
    sequence: row.version,
    ...(state === 'draft' && {status: 'tentative'}),
    ...(state === 'cancelled' && {status: 'cancelled'}),
  }
  if (isInquiryCommittee(row)) return entry
  entry.label = {key: 'calendar.meeting.label', values: {committee, number, year}}
  // The place of an electronic meeting is hidden, because it may contain the link and passcode that admit anyone.
  if (row.electronic === 1) entry.place = {key: 'calendar.meeting.electronic'}
  else if (row.place) entry.place = {key: 'calendar.meeting.place', values: {place: row.place}}
  return entry
}

/**
 * Whether the user is no longer expected at the meeting, because their seat ends before its date. They can still read
 * the meeting until the seat ends.
 */
async function isNoLongerExpected(db: Reader, {ability, actor}: Caller, row: MeetingRow): Promise<boolean> {
  if (row.state !== 'called' || can(ability, 'edit', meetingSubject, row)) return false
  return !(await listSeatsOnDate(db, row.committeeId, row.heldOn)).some(({accountId}) => accountId === actor.accountId)
}

export async function listMeetingCalendarEntries(
  {db}: Deps,
  caller: Caller,
  days: CalendarRange,
): Promise<CalendarEntry[]> {
  const {ability} = caller
  if (!canSome(ability, 'read', meetingSubject)) return []
  const rows = await listMeetingsInDateRange(db, ability, days)
  const entries: CalendarEntry[] = []
  for (const row of rows.filter(({state, noticeSentOn}) => state === 'draft' || noticeSentOn !== null))
    entries.push(toCalendarEntry((await isNoLongerExpected(db, caller, row)) ? {...row, state: 'cancelled'} : row))
  return entries
}

/** Loads a meeting's calendar entry without a permission check, for the committee's own emails to invitees. */
export async function findMeetingCalendarEntry(db: Reader, id: string): Promise<CalendarEntry | undefined> {
  const row = await meetingById(db, id)
  return row && toCalendarEntry(row)
}
