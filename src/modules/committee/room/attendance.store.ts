import {type Reader, type Writer, withEvents} from '#core'
import {meetingSubject} from '../meeting/meeting.ts'
import type {AttendanceTable} from '../tables.ts'

/**
 * The periods that members spend in the meeting room. Events record only who arrived or left, and the meeting's pages
 * show the times.
 */
export const attendancePeriods = withEvents('attendance', {
  subject: meetingSubject,
  of: 'meetingId',
  event: 'committee.meeting',
  own: ['version'],
  unlogged: 'all',
})

/** Lists all attendance periods of a meeting, in the order of arrival. */
export const listMeetingAttendance = (db: Reader, meetingId: string): Promise<AttendanceTable[]> =>
  db.selectFrom('attendance').selectAll().where('meetingId', '=', meetingId).orderBy('id').execute()

export const deleteMeetingAttendance = (db: Writer, meetingId: string) =>
  db.deleteFrom('attendance').where('meetingId', '=', meetingId).execute()

export const endAttendancePeriods = (db: Writer, ids: readonly string[], leftAt: string) =>
  db
    .updateTable('attendance')
    .set((row) => ({leftAt, version: row('version', '+', 1)}))
    .where('id', 'in', ids)
    .execute()
