// Reads the attendance of each member at the meetings that were held.
import {type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import type {MeetingListRow} from '../meeting/meeting.store.ts'
import {listSeatsOnDate, type Seat} from '../meeting/seat.store.ts'
import {classifyPresence, type Presence} from './attendance.ts'

export type AttendanceRow = MeetingListRow & {meetingId: string; seat: Seat; presence: Presence | null}

/** Lists the members on the day of each meeting, in the order of the meetings and then of the seats. */
export async function listMemberAttendance(db: Reader, meetings: readonly MeetingListRow[]): Promise<AttendanceRow[]> {
  const stays = await readInBatches(pluckIds(meetings), (ids) =>
    db.selectFrom('attendance').select(['meetingId', 'memberId', 'substitute']).where('meetingId', 'in', ids),
  )
  const refusals = await readInBatches(pluckIds(meetings), (ids) =>
    db
      .selectFrom('meetingReply')
      .select(['meetingId', 'memberId'])
      .where('meetingId', 'in', ids)
      .where('answer', '=', 'cannot'),
  )
  const staysOf = Map.groupBy(stays, ({meetingId}) => meetingId)
  const declined = new Set(refusals.map(({meetingId, memberId}) => `${meetingId} ${memberId}`))
  const rows: AttendanceRow[] = []
  for (const meeting of meetings) {
    const own = staysOf.get(meeting.id) ?? []
    const attendeeIds = own.map(({memberId}) => memberId)
    for (const seat of await listSeatsOnDate(db, meeting.committeeId, meeting.heldOn, attendeeIds)) {
      const id = `${meeting.id} ${seat.id}`
      const presence = classifyPresence(seat.id, own, declined.has(id))
      if (seat.counts) rows.push({...meeting, id, meetingId: meeting.id, seat, presence})
    }
  }
  return rows
}
