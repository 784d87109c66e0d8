import {sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  canSome,
  entity,
  loadRecordEvents,
  lockRow,
  type Reader,
  type RecordKind,
  type SqlCondition,
  visible,
  type Writer,
  withEvents,
} from '#core'
import {meetingDraftEvents} from '../drafts.store.ts'
import type {CommitteeTable, MeetingReplyTable, MeetingState, MeetingTable} from '../tables.ts'
import {meetingPath, meetingSubject} from './meeting.ts'

/**
 * The secrecy rules of a meeting with secret matters. Its scanned minutes are encrypted, and only users who may edit
 * the meeting can read the scans and the history.
 */
const meetingSecrecy: Pick<RecordKind, 'isSecret' | 'readable'> = {
  async isSecret({db}, id) {
    const row = await db.selectFrom('meeting').select('secret').where('id', '=', id).executeTakeFirst()
    // A meeting that was deleted as a mistake can still be named in lists, although its row is gone. Whether it was
    // secret is then read from the audit trail event of its removal.
    const known =
      row ??
      (await loadRecordEvents(db, meetingSubject, id)).find(({type}) => type.endsWith('meeting.removed'))?.payload
        ?.before
    return Boolean(known?.secret)
  },
  readable: (db, ability) =>
    canSome(ability, 'read', meetingSubject)
      ? db
          .selectFrom('meeting')
          .select('id')
          .where(visible(ability, 'read', meetingSubject, 'meeting'))
          .where((where) =>
            where.or([where('secret', 'is', null), visible(ability, 'edit', meetingSubject, 'meeting')]),
          )
      : null,
}

export type MeetingRow = MeetingTable & {committeeName: string; committeeKind: string; failedOn: string | null}

/**
 * The meeting entity. A user who may read a meeting may also read its history and attachments, unless the meeting has
 * secret matters.
 */
export const meetings = entity('meeting', {
  subject: meetingSubject,
  event: 'committee.meeting',
  name: meetingNames,
  page: {
    label: 'meeting.one',
    messages: 'meeting',
    table: 'meeting',
    href: meetingPath,
    routine: ['committee.meeting.arrived', 'committee.meeting.left'],
    draftEvents: meetingDraftEvents,
    ...meetingSecrecy,
  },
  as: {heldOn: 'day', electronicControls: 'control', noticeLetter: 'publishedLetter', noticeSentOn: 'sentOn'},
  lists: ['electronicControls', 'missingControls'],
  unlogged: [
    'committeeId',
    // These columns are not logged as changes. The type of the audit trail event already gives the new status, and the
    // event has its own field for the reason.
    'state',
    'postponeReason',
    'endedReason',
    // These columns are not logged as changes, because the audit trail has the same information in another form, such
    // as the previous date or the presiding member's name.
    'postponedFrom',
    'recallOf',
    'presiderId',
    'hours',
    // The URL of an online meeting is not logged, because it may contain a passcode.
    'link',
    'members',
    'present',
  ],
})

export const meetingReplies = withEvents('meetingReply', {
  subject: meetingSubject,
  of: 'meetingId',
  event: 'committee.meeting',
  own: ['recordedAt', 'recordedByName'],
  // The event records the member's name instead.
  unlogged: ['memberId'],
})

const selectMeetingsWithCommittee = (db: Reader) =>
  db
    .selectFrom('meeting')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .leftJoin('meeting as failed', 'failed.id', 'meeting.recallOf')
    .selectAll('meeting')
    .select(['committee.name as committeeName', 'committee.kind as committeeKind', 'failed.heldOn as failedOn'])

/** The columns that a list of meetings shows. */
const selectMeetingListRows = (db: Reader) =>
  db
    .selectFrom('meeting')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['meeting.id', 'meeting.number', 'meeting.year', 'meeting.heldOn', 'meeting.startsAt', 'meeting.place'])
    .select(['meeting.state', 'meeting.electronic', 'meeting.committeeId', 'committee.name as committeeName'])
    .select(['meeting.members', 'committee.kind as committeeKind'])

export type MeetingListRow = Awaited<ReturnType<ReturnType<typeof selectMeetingListRows>['execute']>>[number]

/**
 * The filters of the meeting list. `day` and `id` are the paging cursor: the date and ID of the last
 * meeting on the previous page.
 */
type MeetingFilter = {
  committeeId?: string
  year?: number
  state?: MeetingState
  period?: {from: string; to: string}
  day?: string
  id?: string
  limit: number
}

/** Lists one page of the meetings that the user may read, latest first. */
export function visibleMeetings(
  db: Reader,
  ability: Ability,
  {committeeId, year, state, period, day, id, limit}: MeetingFilter,
): Promise<MeetingListRow[]> {
  let query = selectMeetingListRows(db).where(visible(ability, 'read', 'Meeting', 'meeting'))
  if (committeeId !== undefined) query = query.where('meeting.committeeId', '=', committeeId)
  if (year !== undefined) query = query.where('meeting.year', '=', year)
  if (state) query = query.where('meeting.state', '=', state)
  if (period) query = query.where('meeting.heldOn', '>=', period.from).where('meeting.heldOn', '<=', period.to)
  if (day !== undefined && id !== undefined)
    query = query
      .where('meeting.heldOn', '<=', day)
      .where((where) => where.or([where('meeting.heldOn', '<', day), where('meeting.id', '<', id)]))
  return query.orderBy('meeting.heldOn', 'desc').orderBy('meeting.id', 'desc').limit(sql.lit(limit)).execute()
}

const upcomingMeetingsQuery = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: string}) =>
  selectMeetingsWithCommittee(db)
    .where(rows)
    .where('meeting.state', 'in', ['draft', 'called', 'open'])
    .where('meeting.heldOn', '>=', today)
    .orderBy('meeting.heldOn')
    .orderBy('meeting.id'),
)

/** Meetings that are coming or under way, the nearest first. */
export const listUpcomingMeetings = (
  db: Reader,
  ability: Ability,
  today: string,
  maxCount: number,
): Promise<MeetingRow[]> =>
  upcomingMeetingsQuery(db, {rows: visible(ability, 'read', 'Meeting', 'meeting'), today}).then((all) =>
    all.slice(0, maxCount),
  )

export const listMeetingsInDateRange = (
  db: Reader,
  ability: Ability,
  days: {from: string; to: string},
): Promise<MeetingRow[]> =>
  selectMeetingsWithCommittee(db)
    .where(visible(ability, 'read', 'Meeting', 'meeting'))
    .where('meeting.heldOn', '>=', days.from)
    .where('meeting.heldOn', '<=', days.to)
    .execute()

/** Finds a meeting without a permission check, for drawing up the committee's own letters. */
export const meetingById = (db: Reader, id: string): Promise<MeetingRow | undefined> =>
  selectMeetingsWithCommittee(db).where('meeting.id', '=', id).executeTakeFirst()

export const visibleMeeting = (db: Reader, ability: Ability, id: string): Promise<MeetingRow | undefined> =>
  selectMeetingsWithCommittee(db)
    .where('meeting.id', '=', id)
    .where(visible(ability, 'read', 'Meeting', 'meeting'))
    .executeTakeFirst()

/** Years with meetings that the reader may see, the latest first. */
export async function listYearsWithMeetings(db: Reader, ability: Ability): Promise<number[]> {
  const rows = await db
    .selectFrom('meeting')
    .select('year')
    .distinct()
    .where(visible(ability, 'read', 'Meeting', 'meeting'))
    .orderBy('year', 'desc')
    .execute()
  return rows.map(({year}) => year)
}

export type CommitteeRef = Pick<CommitteeTable, 'id' | 'unitId' | 'name' | 'kind' | 'closedOn'>

/** Lists the committees that the user may read or edit, according to `action`. */
export const listPermittedCommittees = (
  db: Reader,
  ability: Ability,
  action: 'read' | 'edit',
): Promise<CommitteeRef[]> =>
  db
    .selectFrom('committee')
    .select(['id', 'unitId', 'name', 'kind', 'closedOn'])
    .where(visible(ability, action, 'Committee', 'committee'))
    .orderBy('name')
    .orderBy('id')
    .execute()

export const lockCommitteeRow = (db: Writer, id: string) =>
  lockRow(db, db.selectFrom('committee').selectAll().where('id', '=', id)).executeTakeFirst()

export async function findLastMeetingNumber(db: Reader, committeeId: string, year: number): Promise<number> {
  const row = await db
    .selectFrom('meeting')
    .select(({fn}) => fn.max('number').as('last'))
    .where('committeeId', '=', committeeId)
    .where('year', '=', year)
    .executeTakeFirst()
  return Number(row?.last ?? 0)
}

export const findMeetingByNumber = (db: Reader, committeeId: string, year: number, number: number) =>
  db
    .selectFrom('meeting')
    .select('id')
    .where('committeeId', '=', committeeId)
    .where('year', '=', year)
    .where('number', '=', number)
    .executeTakeFirst()

/** The committee's latest meeting that was held on or before a day. */
export const findLastHeldMeeting = (db: Reader, committeeId: string, day: string): Promise<MeetingTable | undefined> =>
  db
    .selectFrom('meeting')
    .selectAll()
    .where('committeeId', '=', committeeId)
    .where('state', '=', 'ended')
    .where('heldOn', '<=', day)
    .orderBy('heldOn', 'desc')
    .orderBy('id', 'desc')
    .limit(sql.lit(1))
    .executeTakeFirst()

/**
 * Finds the committee's next meeting that has not begun. If the given meeting was held, unstarted meetings dated before
 * it are skipped. Those are past meetings whose proceedings have not been entered yet.
 */
export const findNextMeeting = (
  db: Reader,
  {committeeId, id, heldOn, openedAt}: MeetingTable,
): Promise<MeetingTable | undefined> =>
  db
    .selectFrom('meeting')
    .selectAll()
    .where('committeeId', '=', committeeId)
    .where('id', '<>', id)
    .where('state', 'in', ['draft', 'called'])
    .$if(openedAt !== null, (query) => query.where('heldOn', '>=', heldOn))
    .orderBy('heldOn')
    .orderBy('id')
    .limit(sql.lit(1))
    .executeTakeFirst()

export const listUnstartedMeetings = (db: Reader, committeeId: string): Promise<MeetingTable[]> =>
  db
    .selectFrom('meeting')
    .selectAll()
    .where('committeeId', '=', committeeId)
    .where('state', 'in', ['draft', 'called'])
    .orderBy('id')
    .execute()

/** Lists the committee's other meetings that have not begun and are dated on or after the given meeting. */
export const listLaterUnstartedMeetings = async (
  db: Reader,
  {committeeId, heldOn, id}: MeetingTable,
): Promise<MeetingTable[]> =>
  (await listUnstartedMeetings(db, committeeId)).filter((each) => each.id !== id && each.heldOn >= heldOn)

const repliesQuery = cachedQuery((db: Reader, {meetingId}: {meetingId: string}) =>
  db.selectFrom('meetingReply').selectAll().where('meetingId', '=', meetingId).orderBy('id'),
)

export const listMeetingReplies = (db: Reader, meetingId: string): Promise<MeetingReplyTable[]> =>
  repliesQuery(db, {meetingId})

export const deleteMeetingReplies = (db: Writer, meetingId: string) =>
  db.deleteFrom('meetingReply').where('meetingId', '=', meetingId).execute()

async function meetingNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await selectMeetingsWithCommittee(db).where('meeting.id', 'in', ids).execute()
  return new Map(rows.map(({id, committeeName, number, year}) => [id, `${committeeName} ${number}/${year}`]))
}

export const loadCommitteeRef = (db: Reader, id: string): Promise<CommitteeRef> =>
  db
    .selectFrom('committee')
    .select(['id', 'unitId', 'name', 'kind', 'closedOn'])
    .where('id', '=', id)
    .executeTakeFirstOrThrow()
