// Batch queries for the facts about meetings that the compliance rules check.
import {sql} from 'kysely'
import {inBatches, type Reader, type RecordBatchSelector, type RecordedEvent, readBatch} from '#core'

/**
 * Lists meetings that were held, with their committee and minutes. A reconvened meeting also has the date of the
 * meeting that lacked a quorum.
 */
export function listHeldMeetings(db: Reader, which: RecordBatchSelector) {
  const query = db
    .selectFrom('meeting')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .leftJoin('meeting as failed', 'failed.id', 'meeting.recallOf')
    .leftJoin('minutes', 'minutes.meetingId', 'meeting.id')
    .selectAll('meeting')
    .select(['committee.name as committeeName', 'committee.kind as committeeKind', 'failed.heldOn as failedOn'])
    .select('committee.closedOn as committeeClosedOn')
    .select(['minutes.takenBy', 'minutes.confirmedOn', 'minutes.completedOn'])
    .select(['minutes.state as minutesState', 'minutes.recordedAt as minutesBegunAt'])
    .select(({selectFrom}) =>
      selectFrom('meetingReply')
        .select(({fn}) => fn.max<string | null>('meetingReply.recordedAt').as('at'))
        .whereRef('meetingReply.meetingId', '=', 'meeting.id')
        .as('lastReplyAt'),
    )
    .where('meeting.state', '=', 'ended')
  return readBatch(query, 'meeting.id', which)
}

export type HeldMeeting = Awaited<ReturnType<typeof listHeldMeetings>>[number]

/** Lists the dates of the given committees' past and planned meetings, earliest first. */
export const listMeetingDates = (db: Reader, committeeIds: string[]) =>
  committeeIds.length === 0
    ? Promise.resolve([])
    : db
        .selectFrom('meeting')
        .select(['id', 'committeeId', 'heldOn', 'state', 'noticeSentOn', 'openedAt'])
        .where('committeeId', 'in', committeeIds)
        .where('state', 'not in', ['failed', 'cancelled'])
        .orderBy('heldOn')
        .orderBy('id')
        .execute()

/** For each meeting, the members who came or gave a reason for their absence. */
export async function loadPresentOrExcusedMembers(db: Reader, meetingIds: string[]): Promise<Map<string, Set<string>>> {
  const found = new Map<string, Set<string>>()
  await inBatches(meetingIds, async (batch) => {
    const came = await db
      .selectFrom('attendance')
      .innerJoin('committeeMember', 'committeeMember.id', 'attendance.memberId')
      .select(['attendance.meetingId', 'attendance.memberId'])
      .distinct()
      .where('attendance.meetingId', 'in', batch)
      .where('committeeMember.capacity', '<>', 'secretary')
      .execute()
    const explained = await db
      .selectFrom('meetingReply')
      .innerJoin('committeeMember', 'committeeMember.id', 'meetingReply.memberId')
      .innerJoin('meeting', 'meeting.id', 'meetingReply.meetingId')
      .select(['meetingReply.meetingId', 'meetingReply.memberId'])
      // Ignore the excuse of a person whose seat ended before the meeting, because that person no longer counts as a
      // member.
      .where((where) =>
        where('committeeMember.endedOn', 'is', null).or('committeeMember.endedOn', '>', where.ref('meeting.heldOn')),
      )
      .where('meetingReply.meetingId', 'in', batch)
      .where('meetingReply.reason', 'is not', null)
      .where('committeeMember.capacity', '<>', 'secretary')
      .execute()
    for (const {meetingId, memberId} of [...came, ...explained])
      found.set(meetingId, (found.get(meetingId) ?? new Set()).add(memberId))
  })
  return found
}

/** Events that change whether or when a meeting takes place, or what it resolved about earlier minutes. */
const schedulingEventTypes = [
  'planned',
  'changed',
  'postponed',
  'cancelled',
  'failed',
  'ended',
  'copied',
  'record-corrected',
].map((verb) => `committee.meeting.${verb}`)

const committeeClosingEventTypes = ['committee.committee.closed', 'committee.committee.reopened']

/**
 * Returns the IDs of the meetings whose compliance must be checked again after these events. A meeting is affected if
 * its minutes changed, if the committee's following meeting changed, or if the committee was closed or reopened.
 */
export async function findAffectedMeetingIds(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const idsOf = (found: readonly RecordedEvent[]) => [...new Set(found.map(({subjectId}) => subjectId))]
  const minutes = idsOf(events.filter(({subject}) => subject === 'Minutes'))
  const meetings = idsOf(events.filter(({type}) => schedulingEventTypes.includes(type)))
  const ofMinutes =
    minutes.length === 0 ? [] : await db.selectFrom('minutes').select('meetingId').where('id', 'in', minutes).execute()
  const before =
    meetings.length === 0
      ? []
      : await db
          .selectFrom('meeting')
          .innerJoin('meeting as earlier', 'earlier.committeeId', 'meeting.committeeId')
          .select('earlier.id')
          .where('meeting.id', 'in', meetings)
          .whereRef('earlier.heldOn', '<=', 'meeting.heldOn')
          .where('earlier.state', '=', 'ended')
          .orderBy('earlier.heldOn', 'desc')
          .limit(sql.lit(2))
          .execute()
  const committees = idsOf(events.filter(({type}) => committeeClosingEventTypes.includes(type)))
  const ofCommittees =
    committees.length === 0
      ? []
      : await db.selectFrom('meeting').select('id').where('committeeId', 'in', committees).execute()
  return [...ofMinutes.map(({meetingId}) => meetingId), ...[...before, ...ofCommittees].map(({id}) => id)]
}
