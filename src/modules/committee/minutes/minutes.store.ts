import {sql} from 'kysely'
import {type Ability, cachedQuery, entity, type Reader, type SqlCondition, visible, withEvents} from '#core'
import {bangkokDay} from '#thai'
import {listMinutesConfirmationItems, visibleAgendaItemIds} from '../agenda/agenda-item.store.ts'
import {minutesDraftEvents} from '../drafts.store.ts'
import type {BallotTable} from '../resolution/tables.ts'
import type {AgendaItemTable, MeetingTable, MinutesTable, ResolutionTaskTable} from '../tables.ts'
import {minutesSubject, noCorrectionsRemark} from './minutes.ts'
import type {MinutesCommentTable} from './tables.ts'

const event = 'committee.minutes'

export const minutesEntity = entity('minutes', {
  subject: minutesSubject,
  event,
  name: minutesNames,
  page: {label: 'minutes.one', messages: 'minutes', table: 'minutes', draftEvents: minutesDraftEvents},
  as: {sentOn: 'day', documentHash: 'contentHash'},
  // These columns are not logged in the audit trail. The event's type already gives the status, and `document` would
  // repeat the entire text of the minutes.
  unlogged: ['meetingId', 'committeeId', 'state', 'document'],
})

/**
 * Members' remarks on minutes. Their events record no field values, because a reader of the minutes' history may be
 * excluded from the item that a remark concerns.
 */
export const minutesRemarks = withEvents('minutesComment', {
  subject: minutesSubject,
  of: 'minutesId',
  event,
  unlogged: 'all',
})

export const visibleMinutes = (db: Reader, ability: Ability, meetingId: string): Promise<MinutesTable | undefined> =>
  minutesEntity.all(db, ability).where('meetingId', '=', meetingId).executeTakeFirst()

/** Finds the minutes of a meeting, without a permission check. */
export const findMinutesOfMeeting = (db: Reader, meetingId: string): Promise<MinutesTable | undefined> =>
  db.selectFrom('minutes').selectAll().where('meetingId', '=', meetingId).executeTakeFirst()

/**
 * Returns the stored text of a meeting's minutes, without a permission check, or null if they were not sent to the
 * members yet.
 */
export async function findSentMinutesText(db: Reader, meetingId: string): Promise<string | null> {
  const sent = db.selectFrom('minutes').select('document').where('state', '<>', 'draft')
  return (await sent.where('meetingId', '=', meetingId).executeTakeFirst())?.document ?? null
}

/** Lists the unconfirmed minutes that these agenda items are about and that the user may edit. */
export async function listMinutesToConfirm(
  db: Reader,
  ability: Ability,
  items: readonly Pick<AgendaItemTable, 'sourceSubject' | 'sourceId'>[],
): Promise<MinutesTable[]> {
  const meetings = items.flatMap(({sourceSubject, sourceId}) =>
    sourceSubject === 'Meeting' && sourceId !== null ? [sourceId] : [],
  )
  if (meetings.length === 0) return []
  return db
    .selectFrom('minutes')
    .selectAll()
    .where('meetingId', 'in', meetings)
    .where('state', '<>', 'confirmed')
    .where(visible(ability, 'edit', 'Minutes', 'minutes'))
    .execute()
}

export type MinutesComment = MinutesCommentTable & {memberName: string; accountId: string | null}

/** Members' remarks in the order of writing, without those about items hidden from the reader. */
export const listVisibleMinutesComments = (
  db: Reader,
  minutesId: string,
  itemIds: readonly string[],
): Promise<MinutesComment[]> =>
  db
    .selectFrom('minutesComment')
    .innerJoin('committeeMember', 'committeeMember.id', 'minutesComment.memberId')
    .selectAll('minutesComment')
    .select(['committeeMember.name as memberName', 'committeeMember.accountId'])
    .where('minutesId', '=', minutesId)
    .where((where) =>
      where.or([where('itemId', 'is', null), ...(itemIds.length > 0 ? [where('itemId', 'in', itemIds)] : [])]),
    )
    .orderBy('minutesComment.id')
    .execute()

const unremarkedMinutesQuery = cachedQuery((db: Reader, {rows, accountId}: {rows: SqlCondition; accountId: string}) =>
  db
    .selectFrom('minutes')
    .innerJoin('meeting', 'meeting.id', 'minutes.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['minutes.meetingId', 'minutes.committeeId', 'meeting.heldOn', 'meeting.number', 'meeting.year'])
    .select('committee.name as committee')
    .where(rows)
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('minutesComment')
            .innerJoin('committeeMember', 'committeeMember.id', 'minutesComment.memberId')
            .select('minutesComment.id')
            .whereRef('minutesComment.minutesId', '=', 'minutes.id')
            .where('committeeMember.accountId', '=', accountId),
        ),
      ),
    )
    .orderBy('meeting.heldOn', 'desc')
    .orderBy('meeting.id', 'desc')
    .limit(sql.lit(5)),
)

/**
 * Lists up to five of the latest minutes that are open for this member's comments and on which the member has not
 * commented yet.
 */
export const listMinutesAwaitingRemark = (db: Reader, ability: Ability, accountId: string) =>
  unremarkedMinutesQuery(db, {rows: visible(ability, 'comment', 'Minutes', 'minutes'), accountId})

const unansweredMinutesQuery = cachedQuery((db: Reader, {rows, items}: {rows: SqlCondition; items: SqlCondition}) =>
  db
    .selectFrom('minutes')
    .innerJoin('meeting', 'meeting.id', 'minutes.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['minutes.meetingId', 'meeting.number', 'meeting.year', 'committee.name as committee'])
    .where('minutes.state', '=', 'sent')
    .where(rows)
    .where(({exists, selectFrom}) =>
      exists(
        selectFrom('minutesComment')
          .select('minutesComment.id')
          .whereRef('minutesComment.minutesId', '=', 'minutes.id')
          .where('minutesComment.answer', 'is', null)
          .where('minutesComment.text', '<>', noCorrectionsRemark)
          .where((where) =>
            where.or([
              where('itemId', 'is', null),
              where('itemId', 'in', db.selectFrom('agendaItem').select('agendaItem.id').where(items)),
            ]),
          ),
      ),
    )
    .orderBy('meeting.heldOn', 'desc')
    .orderBy('meeting.id', 'desc')
    .limit(sql.lit(5)),
)

/** The latest minutes with a members' remark that this secretary has not answered yet; five at most. */
export const listMinutesAwaitingAnswer = (db: Reader, ability: Ability) =>
  unansweredMinutesQuery(db, {
    rows: visible(ability, 'edit', 'Minutes', 'minutes'),
    items: visible(ability, 'read', 'AgendaItem', 'agendaItem'),
  })

export type UnansweredRemark = Pick<MinutesCommentTable, 'id' | 'itemId' | 'text' | 'version'> & {memberName: string}

/** Remarks that wait for an answer. */
export const listUnansweredMinutesRemarks = (db: Reader, minutesId: string): Promise<UnansweredRemark[]> =>
  db
    .selectFrom('minutesComment')
    .innerJoin('committeeMember', 'committeeMember.id', 'minutesComment.memberId')
    .select(['minutesComment.id', 'itemId', 'text', 'minutesComment.version', 'committeeMember.name as memberName'])
    .where('minutesId', '=', minutesId)
    .where('answer', 'is', null)
    .where('text', '<>', noCorrectionsRemark)
    .orderBy('minutesComment.id')
    .execute()

/** Lists the unanswered remarks on the minutes, except those about items that the user may not read. */
export async function listVisibleUnansweredRemarks(
  db: Reader,
  ability: Ability,
  minutesId: string,
): Promise<UnansweredRemark[]> {
  const waiting = await listUnansweredMinutesRemarks(db, minutesId)
  const about = waiting.flatMap(({itemId}) => itemId ?? [])
  if (about.length === 0) return waiting
  const seen = await visibleAgendaItemIds(db, ability).where('agendaItem.id', 'in', about).execute()
  const ids = new Set(seen.map(({id}) => id))
  return waiting.filter(({itemId}) => itemId === null || ids.has(itemId))
}

/** Lists the ballots of the given resolutions: roll-call votes, and dissents with their reasons (s.83). */
export const listBallotsOfResolutions = (db: Reader, resolutionIds: readonly string[]): Promise<BallotTable[]> =>
  resolutionIds.length === 0
    ? Promise.resolve([])
    : db.selectFrom('ballot').selectAll().where('resolutionId', 'in', resolutionIds).orderBy('id').execute()

export const listTasksOfResolutions = (db: Reader, resolutionIds: readonly string[]): Promise<ResolutionTaskTable[]> =>
  resolutionIds.length === 0
    ? Promise.resolve([])
    : db.selectFrom('resolutionTask').selectAll().where('resolutionId', 'in', resolutionIds).orderBy('id').execute()

/**
 * Lists the later meetings that could have confirmed this meeting's minutes. A meeting is left out if its item about
 * the minutes was voted down or is undecided.
 */
export async function listPossibleMinutesConfirmationMeetings(db: Reader, {committeeId, heldOn, id}: MeetingTable) {
  const items = (await listMinutesConfirmationItems(db, committeeId)).filter(
    (it) => it.sourceId === id && it.state !== 'withdrawn',
  )
  const later = await db
    .selectFrom('meeting')
    .selectAll()
    .where('committeeId', '=', committeeId)
    .where('heldOn', '>=', heldOn)
    .where('id', '<>', id)
    .where('state', 'in', ['open', 'ended'])
    .orderBy('heldOn')
    .orderBy('id')
    .execute()
  return later.flatMap((meeting) => {
    const own = items.filter(({meetingId}) => meetingId === meeting.id)
    const isResolved = own.some(({carried}) => carried === 1)
    return isResolved || own.every(({state}) => state === 'noted') ? [{...meeting, isResolved}] : []
  })
}

async function minutesNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('minutes')
    .innerJoin('meeting', 'meeting.id', 'minutes.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['minutes.id', 'committee.name', 'meeting.number', 'meeting.year'])
    .where('minutes.id', 'in', ids)
    .execute()
  return new Map(rows.map(({id, name, number, year}) => [id, `รายงานการประชุม${name} ครั้งที่ ${number}/${year}`]))
}

/** How often minutes that were sent became a draft again. */
export const countMinutesReopenings = async (db: Reader, id: string): Promise<number> =>
  (await listMinutesEvents(db, id, ['reopened'])).length

export const findLastConfirmationEvent = async (db: Reader, id: string) =>
  (await listMinutesEvents(db, id, ['confirmed']))[0]

/** Lists the minutes' events with these verbs, newest first. */
export const listMinutesEvents = (db: Reader, id: string, verbs: readonly string[]) =>
  db
    .selectFrom('event')
    .select(['id', 'type', 'at'])
    .where('subject', '=', minutesSubject)
    .where('subjectId', '=', id)
    .where(
      'type',
      'in',
      verbs.map((verb) => `${event}.${verb}`),
    )
    .orderBy('id', 'desc')
    .execute()

/** Finds when minutes were last updated after they were sent, and whether the secretary has noted that. */
export async function findSentMinutesUpdate(db: Reader, {id, state}: Pick<MinutesTable, 'id' | 'state'>) {
  const events = state === 'sent' ? await listMinutesEvents(db, id, ['sent', 'updated', 'update-noted']) : []
  const last = events.find(({type}) => type !== `${event}.update-noted`)
  return last?.type === `${event}.updated` ? {day: bangkokDay(last.at), isNoted: last !== events[0]} : null
}

const editableSentMinutesQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('minutes')
    .innerJoin('meeting', 'meeting.id', 'minutes.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['minutes.meetingId', 'meeting.number', 'meeting.year'])
    .select(['committee.name as committeeName', 'committee.kind as committeeKind'])
    .select(({selectFrom}) =>
      selectFrom('event')
        .select('event.type')
        .where('event.subject', '=', minutesSubject)
        .whereRef('event.subjectId', '=', 'minutes.id')
        .where('event.type', 'in', [`${event}.sent`, `${event}.updated`, `${event}.update-noted`])
        .orderBy('event.id', 'desc')
        .limit(sql.lit(1))
        .as('lastEvent'),
    )
    .where('minutes.state', '=', 'sent')
    .where(rows)
    .orderBy('meeting.heldOn'),
)

/** Lists the sent minutes that the user may edit, and whose last update nobody has noted. */
export const listUnnotedMinutesUpdates = async (db: Reader, ability: Ability) =>
  (await editableSentMinutesQuery(db, {rows: visible(ability, 'edit', 'Minutes', 'minutes')})).filter(
    ({lastEvent}) => lastEvent === `${event}.updated`,
  )
