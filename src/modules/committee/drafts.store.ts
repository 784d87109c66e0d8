// Decides which versions of a committee's records are from before a member received them.
import {type Expression, type SqlBool, sql} from 'kysely'
import {type Actor, type Reader, visible} from '#core'
import {pluckIds} from '#lib'
import {buildDraftCondition, precedesRelease, type TrailReader} from '#services/history'
import {agendaItemSubject} from './agenda/agenda-item.ts'
import {meetingSubject} from './meeting/meeting.ts'
import {minutesSubject} from './minutes/minutes.ts'

const eventId = sql.ref<string>('event.id')

/** The condition that the ID `moment` is older than the reader's access to the committee of the record in `table`. */
function precedesMembership(
  {grants}: Actor,
  table: 'meeting' | 'agendaItem' | 'minutes',
  moment: Expression<string> = eventId,
): Expression<SqlBool> {
  const since = grants
    .filter(({role}) => role === 'committee-member')
    .map(({id, scopeId}) => sql`(${sql.ref(`${table}.committeeId`)} = ${scopeId} and ${moment} > ${id})`)
  return since.length === 0 ? sql<SqlBool>`1 = 0` : sql<SqlBool>`not (${sql.join(since, sql` or `)})`
}

const precedesNotice = (column: string) => precedesRelease(meetingSubject, ['committee.meeting.called'], column)

/** Members see a meeting from its notice on. A meeting that never had a notice appears when it is cancelled. */
export const meetingDraftEvents = ({actor, ability}: TrailReader) =>
  buildDraftCondition(
    'meeting',
    visible(ability, 'edit', meetingSubject, 'meeting'),
    precedesNotice('meeting.id'),
    sql`(meeting.notice_sent_on is null and ${precedesRelease(meetingSubject, ['committee.meeting.cancelled'])})`,
    precedesMembership(actor, 'meeting'),
  )

export const minutesDraftEvents = ({actor, ability}: TrailReader) =>
  buildDraftCondition(
    'minutes',
    visible(ability, 'edit', minutesSubject, 'minutes'),
    precedesRelease(minutesSubject, ['committee.minutes.sent']),
    precedesMembership(actor, 'minutes'),
  )

const editsItem = ({ability}: TrailReader) => visible(ability, 'edit', agendaItemSubject, 'agendaItem')

/**
 * The condition that `moment`, the ID of an event, a change or an edition of the agenda, is from before the reader
 * personally got access to the row `agenda_item`: by joining the committee, or because a recusal was lifted.
 */
export function precedesItemAccess(reader: TrailReader, moment: Expression<string>): Expression<SqlBool> {
  // A save that lifts a recusal may go on to change the resolution, and that event holds the earlier wording.
  const isSameSave = moment === eventId ? sql`later.at = event.at and later.id < event.id` : sql`1 = 0`
  const {accountId, officialId} = reader.actor
  // The event of a lifting does not identify the member, so the time tells which liftings precede the reader's own.
  const precedesOwnLifting = sql`exists (select 1 from event as later
    where later.subject = ${agendaItemSubject} and later.subject_id = agenda_item.id
    and (later.id > ${moment} or ${isSameSave})
    and coalesce(later.type, '') = 'committee.agenda-item.recusal-lifted'
    and (exists (select 1 from recusal where recusal.item_id = later.subject_id
        and recusal.lifted_at >= later.at and recusal.person_id in (${officialId}, ${accountId}))
      or exists (select 1 from keeper_recusal where keeper_recusal.item_id = later.subject_id
        and keeper_recusal.lifted_at >= later.at and keeper_recusal.account_id = ${accountId})))`
  return sql<SqlBool>`case
    when ${precedesOwnLifting} then 1
    when ${editsItem(reader)} then 0
    when ${precedesMembership(reader.actor, 'agendaItem', moment)} then 1 else 0 end = 1`
}

/**
 * Members see an item from its meeting's notice on. An item of a meeting that never had a notice becomes readable when
 * it is carried over, and its whole history is a draft.
 */
export function agendaItemDraftEvents(reader: TrailReader): Expression<SqlBool> {
  const precedesAccess = precedesItemAccess(reader, eventId)
  return buildDraftCondition(
    'agendaItem',
    sql`${editsItem(reader)} and not (${precedesAccess})`,
    precedesNotice('agendaItem.meetingId'),
    sql`exists (select 1 from meeting where meeting.id = agenda_item.meeting_id
      and meeting.notice_sent_on is null and meeting.state in ('draft', 'cancelled'))`,
    precedesAccess,
  )
}

/** A resolution is open from the start to the readers of its item. */
export const resolutionDraftEvents = (reader: TrailReader) =>
  sql<SqlBool>`exists (select 1 from resolution join agenda_item on agenda_item.id = resolution.item_id
    where resolution.id = event.subject_id and ${precedesItemAccess(reader, eventId)})`

/**
 * Lists the items that a superseded edition of a meeting's agenda must leave out, because the edition is older than the
 * reader's access to them.
 */
export async function listItemIdsReceivedAfterEdition(
  db: Reader,
  reader: TrailReader,
  meetingId: string,
  edition: number,
): Promise<string[]> {
  const editions = await db
    .selectFrom('issuedPaper')
    .select(['id', 'edition'])
    .where('kind', '=', 'agenda')
    .where('subjectId', '=', meetingId)
    .orderBy('edition')
    .execute()
  const superseded = editions.slice(0, -1).find((each) => each.edition === edition)
  if (!superseded) return []
  const items = db.selectFrom('agendaItem').select('id').where('meetingId', '=', meetingId)
  return pluckIds(await items.where(precedesItemAccess(reader, sql.val(superseded.id))).execute())
}
