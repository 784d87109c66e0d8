// Loads what the invariant of a meeting's dates checks.
import {type Reader, type RecordedEvent, readInBatches} from '#core'
import {minutesSubject} from '../minutes/minutes.ts'
import {meetingSubject} from './meeting.ts'

export async function loadMeetingDates(db: Reader, ids: string[]) {
  const rows = await db
    .selectFrom('meeting')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .leftJoin('meeting as failed', 'failed.id', 'meeting.recallOf')
    .leftJoin('minutes', 'minutes.meetingId', 'meeting.id')
    .select(['meeting.id', 'meeting.state', 'meeting.heldOn', 'meeting.noticeSentOn', 'failed.heldOn as failedOn'])
    .select(['committee.establishedOn', 'committee.closedOn', 'minutes.completedOn', 'minutes.confirmedOn'])
    .where('meeting.id', 'in', ids)
    .execute()
  const items = await db
    .selectFrom('agendaItem')
    .innerJoin('meeting as earlier', 'earlier.id', 'agendaItem.sourceId')
    .select([
      'agendaItem.meetingId',
      'agendaItem.state',
      'earlier.id',
      'earlier.number',
      'earlier.year',
      'earlier.heldOn',
    ])
    .where('agendaItem.meetingId', 'in', ids)
    .where('agendaItem.state', 'not in', ['withdrawn', 'deferred'])
    .execute()
  const adopts = Map.groupBy(items, ({meetingId}) => meetingId)
  return rows.map((row) => ({...row, adopts: adopts.get(row.id) ?? []}))
}

/** `adopts` lists the meetings whose minutes are on this meeting's agenda, each with the status of its agenda item. */
export type MeetingDates = Awaited<ReturnType<typeof loadMeetingDates>>[number]

/** Lists the meetings whose dates are compared with those of the changed committees, minutes and meetings. */
export async function listMeetingsWithDependentDates(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const idsOf = (matches: (event: RecordedEvent) => boolean) =>
    new Set(events.filter(matches).map((it) => it.subjectId))
  const ofCommittees = await readInBatches(
    idsOf(({type}) => /^committee\.committee\.(changed|closed)$/.test(type)),
    (ids) => db.selectFrom('meeting').select('id as meetingId').where('committeeId', 'in', ids),
  )
  const ofMinutes = await readInBatches(
    idsOf(({subject}) => subject === minutesSubject),
    (ids) => db.selectFrom('minutes').select('meetingId').where('id', 'in', ids),
  )
  const adopting = await readInBatches(
    idsOf(({type}) => type === 'committee.meeting.changed'),
    (ids) =>
      db
        .selectFrom('agendaItem')
        .select('meetingId')
        .where('sourceSubject', '=', meetingSubject)
        .where('sourceId', 'in', ids),
  )
  return [...ofCommittees, ...ofMinutes, ...adopting].map(({meetingId}) => meetingId)
}
