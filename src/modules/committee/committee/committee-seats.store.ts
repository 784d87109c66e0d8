// Loads what the invariant of a committee's seats checks.
import {type Reader, readInBatches} from '#core'
import {listCommitteeSeats} from './member.store.ts'

/** Lists each seat that is recorded as present at a meeting of these committees, once for each meeting. */
const listSeatAttendance = (db: Reader, committeeIds: string[]) =>
  db
    .selectFrom('meeting')
    .innerJoin('attendance', 'attendance.meetingId', 'meeting.id')
    .innerJoin('committeeMember as seat', 'seat.id', 'attendance.memberId')
    .select(['attendance.meetingId', 'attendance.memberId', 'seat.name', 'seat.officialId', 'seat.positionId'])
    .select(['meeting.committeeId', 'meeting.number', 'meeting.year', 'meeting.heldOn'])
    .distinct()
    .where('meeting.committeeId', 'in', committeeIds)
    .where('meeting.state', '<>', 'cancelled')
    .orderBy('meeting.heldOn')
    .execute()

export type SeatAttendance = Awaited<ReturnType<typeof listSeatAttendance>>[number]

export async function loadCommitteesWithSeats(db: Reader, ids: string[]) {
  const rows = await db
    .selectFrom('committee')
    .select(['id', 'establishedOn', 'closedOn'])
    .where('id', 'in', ids)
    .execute()
  const seats = Map.groupBy(await listCommitteeSeats(db, ids), ({committeeId}) => committeeId)
  const attendance = Map.groupBy(await listSeatAttendance(db, ids), ({committeeId}) => committeeId)
  return rows.map((row) => ({...row, seats: seats.get(row.id) ?? [], attendance: attendance.get(row.id) ?? []}))
}

export async function listCommitteeIdsOfMeetings(db: Reader, meetingIds: readonly string[]): Promise<string[]> {
  const rows = await readInBatches(new Set(meetingIds), (batch) =>
    db.selectFrom('meeting').select('committeeId').where('id', 'in', batch),
  )
  return rows.map(({committeeId}) => committeeId)
}

export async function listCommitteeIdsOfOfficials(db: Reader, officialIds: readonly string[]): Promise<string[]> {
  const rows = await readInBatches(new Set(officialIds), (batch) =>
    db.selectFrom('committeeMember').select('committeeId').where('officialId', 'in', batch),
  )
  return rows.map(({committeeId}) => committeeId)
}
