// Finds the newest audit events that a reader may see, without scanning the whole trail.
//
// A module declares who may see other people's access events with `allow('read', 'Reading', …)`, whose condition is on
// the event's columns.

import {type Expression, type SelectQueryBuilder, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  columnsMatchWords,
  type Database,
  type EventTable,
  type Payload,
  type Reader,
  type RecordKind,
  subqueryHasId,
  visible,
} from '#core'
import {once, readJson} from '#lib'
import {excludeDraftEvents, type TrailReader} from './drafts.store.ts'
import {parseEventPayload, wasFileEncryptedLaterColumn} from './file-names.store.ts'
import {type ReadableRecordSet, selectReadableIds} from './readable-records.store.ts'
import {accessEventTypes} from './text.ts'

/** The event types for viewing or copying a record, as an SQL list. */
const accessEventTypesSql = once(() => sql.raw(`'${accessEventTypes().join("', '")}'`))

/**
 * Builds the SQL condition that restricts audit events about viewing or copying a record. Such an event is visible only
 * to the user who caused it and to the people responsible for the record, such as the author of an approval request and
 * anyone who may recall it. Modules grant this access with `allow('read', 'Reading', …)` and a condition on the event's
 * columns.
 */
const restrictAccessEvents = (ability: Ability): Expression<SqlBool> =>
  sql<SqlBool>`(case when event.type not in (${accessEventTypesSql()}) then 1
    when ${visible(ability, 'read', 'Reading', 'event')} then 1
    when event.subject = 'Decision' and exists (select 1 from decision
      where decision.id = event.subject_id and (${visible(ability, 'recall', 'Decision', 'decision')}
        or ${visible(ability, 'author', 'Decision', 'decision')})) then 1
    else 0 end) = 1`

/** The condition for the events of readable records that the reader may see. */
const restrictEvents = (reader: TrailReader, kinds: readonly Pick<ReadableRecordSet, 'subject' | 'kind'>[]) =>
  sql<SqlBool>`${restrictAccessEvents(reader.ability)} and ${excludeDraftEvents(reader, kinds)}`

type ReadableRecords = Omit<ReadableRecordSet, 'few'>

/** Limits events to one account, one type, or a period; `from` and `until` are instants, `until` not included. */
export type EventFilter = {
  accountId?: string | undefined
  /** A part of the name of the account that acted. */
  actorName?: string | undefined
  type?: string | undefined
  from?: string | undefined
  until?: string | undefined
}

type Events = SelectQueryBuilder<Database, 'event', object>

/**
 * Lists up to `limit` readable events older than the id `before`, newest first. For record types with few readable
 * records, events are looked up by record id. For the other types, the trail is scanned backwards, within one event
 * type or account if filtered.
 */
export async function listReadableEvents(
  db: Reader,
  reader: TrailReader,
  reached: ReadableRecordSet[],
  filter: EventFilter,
  before: string | null,
  limit: number,
): Promise<EventTable[]> {
  const few = reached.flatMap(({subject, few}) => (few && few.length > 0 ? [{subject, ids: few}] : []))
  const many = reached.filter((each) => each.few === null)
  const withRecords = reached.filter((each) => each.few?.length !== 0)
  const events = selectFilteredEvents(db, filter, before).where(restrictEvents(reader, withRecords))
  const ofFew = few.length > 0 ? await listEventsByRecords(events, filter, few, limit) : []
  if (many.length === 0) return ofFew
  // If the first query already filled the page, limit the second query to events newer than the page's last one. Older
  // events could not appear on the page, and looking for them might scan the whole audit trail.
  const oldest = ofFew[limit - 1]
  const newer = oldest ? events.where('event.id', '>', oldest.id) : events
  const ofMany = await scanEventsBackwards(ofType(newer, filter), many, limit)
  return [...ofFew, ...ofMany].sort((a, b) => (a.id < b.id ? 1 : -1)).slice(0, limit)
}

/** `findPageOfRecentEvents` examines only the newest audit trail events: at most this number times the page size. */
const newestPages = 4

/**
 * A fast path that tries to fill one page of the audit trail from the newest events alone. Permissions then need
 * checking only for the few record types in those events. Returns null if the user may read too few of the events to
 * fill a page.
 */
export async function findPageOfRecentEvents(
  db: Reader,
  reader: TrailReader,
  kinds: ReadonlyMap<string, RecordKind>,
  filter: EventFilter,
  before: string | null,
  limit: number,
): Promise<EventTable[] | null> {
  const events = ofType(selectFilteredEvents(db, filter, before), filter)
  const newest = events
    .select(['id', 'subject'])
    .orderBy('id', 'desc')
    .limit(sql.lit(newestPages * limit))
  const bySubject = await db
    .selectFrom(newest.as('newest'))
    .select(({fn}) => ['subject', fn.min('id').as('oldest'), fn.countAll().as('count')])
    .groupBy('subject')
    .execute()
  const reached = bySubject.flatMap((each) => {
    const kind = kinds.get(each.subject)
    const readable = selectReadableIds(db, reader.ability, kind)
    return kind && readable ? {...each, kind, readable} : []
  })
  if (reached.reduce((sum, {count}) => sum + Number(count), 0) < limit) return null
  const [oldest = ''] = reached.map((each) => each.oldest).sort()
  const found = await scanEventsBackwards(
    events.where('event.id', '>=', oldest).where(restrictEvents(reader, reached)),
    reached,
    limit,
  )
  return found.length === limit ? found : null
}

const ofType = (query: Events, {type}: EventFilter) => (type === undefined ? query : query.where('type', '=', type))

/**
 * Builds a query for audit events, filtered by paging cursor, account and period. Event IDs encode their creation time,
 * so the period is also applied as a range of IDs. The range ends a day late, because an ID is generated after the
 * event's timestamp.
 */
function selectFilteredEvents(db: Reader, filter: EventFilter, before: string | null): Events {
  const {accountId, actorName, from, until} = filter
  return db
    .selectFrom('event')
    .$if(before !== null, (query) => query.where('event.id', '<', before ?? ''))
    .$if(accountId !== undefined, (query) => query.where('accountId', '=', accountId ?? ''))
    .$if(actorName !== undefined, (query) =>
      query.where(
        'accountId',
        'in',
        db
          .selectFrom('account')
          .select('account.id')
          .where(columnsMatchWords(['account.name'], actorName ?? '')),
      ),
    )
    .$if(from !== undefined, (query) =>
      query.where('event.id', '>=', minIdAtInstant(from ?? '')).where('at', '>=', from ?? ''),
    )
    .$if(until !== undefined, (query) =>
      query.where('event.id', '<', minIdAtInstant(dayLater(until ?? ''))).where('at', '<', until ?? ''),
    ) as Events
}

const alphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/**
 * Returns the smallest id that can be generated at an instant. An id's first ten characters encode its time in
 * milliseconds.
 */
export function minIdAtInstant(instant: string): string {
  let left = Math.max(0, Date.parse(instant))
  let text = ''
  for (let place = 0; place < 10; place++) {
    text = alphabet[left % 32] + text
    left = Math.floor(left / 32)
  }
  return text.padEnd(26, '0')
}

/**
 * Adds one day to a timestamp, as a safety margin when events are filtered by their time-ordered IDs. In a long
 * transaction, an event's ID can be generated well after its recorded timestamp.
 */
const dayLater = (instant: string) => new Date(Date.parse(instant) + 86_400_000).toISOString()

/**
 * Lists the newest events of the given records. `coalesce` stops the database from using the id index or the type
 * index, which would scan all events or all events of that type.
 */
const listEventsByRecords = (
  events: Events,
  filter: EventFilter,
  few: {subject: string; ids: string[]}[],
  limit: number,
): Promise<EventTable[]> =>
  events
    .$if(filter.type !== undefined, (query) => query.where(sql`coalesce(event.type, '')`, '=', filter.type ?? ''))
    .where((where) =>
      where.or(few.map(({subject, ids}) => where.and([where('subject', '=', subject), where('subjectId', 'in', ids)]))),
    )
    .selectAll()
    .orderBy(sql`coalesce(event.id, '')`, 'desc')
    .limit(sql.lit(limit))
    .execute()

/**
 * Lists the newest events of the records that the user may read. The permission check is written as a SQL CASE to
 * control the query plan. The database must then walk the events newest first, and look up only the records of the
 * events that it visits.
 */
function scanEventsBackwards(
  query: Events,
  many: Pick<ReadableRecordSet, 'subject' | 'readable'>[],
  limit: number,
): Promise<EventTable[]> {
  const cases = many.map(
    ({subject, readable}) =>
      sql`when event.subject = ${subject} then ${subqueryHasId(readable, sql.ref('event.subjectId'))}`,
  )
  const seen: Expression<SqlBool> = sql<SqlBool>`(case ${sql.join(cases, sql` `)} else 0 end) = 1`
  return query.where(seen).selectAll().orderBy('event.id', 'desc').limit(sql.lit(limit)).execute()
}

/** An event with its payload, if its record is readable. */
export async function findReadableEvent(db: Reader, reader: TrailReader, id: string, records: ReadableRecords) {
  const row = await db
    .selectFrom('event')
    .leftJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .selectAll('event')
    .select(['eventPayload.body', wasFileEncryptedLaterColumn])
    .where('event.id', '=', id)
    .where(subqueryHasId(records.readable, sql.ref('event.subjectId')))
    .where(restrictEvents(reader, [records]))
    .executeTakeFirst()
  if (!row) return null
  const {body, isSealed, ...event} = row
  return {event, payload: parseEventPayload(body, isSealed)}
}

/** Loads the payloads of events by their IDs, for a list that shows none of their values. */
export async function loadEventPayloads(db: Reader, events: EventTable[]): Promise<Map<string, Payload>> {
  if (events.length === 0) return new Map()
  const ids = events.map(({id}) => id)
  const rows = await db.selectFrom('eventPayload').select(['eventId', 'body']).where('eventId', 'in', ids).execute()
  return new Map(rows.map(({eventId, body}) => [eventId, readJson<Payload>(body)]))
}

export const findEventRecordType = (db: Reader, id: string) =>
  db.selectFrom('event').select('subject').where('id', '=', id).executeTakeFirst()

/**
 * The number of audit events loaded for a record's page. It is one more than the page shows, to detect whether older
 * events exist.
 */
export const maxRecordEvents = 21

/**
 * Creates a query for the newest events of a readable record, with their payloads. Events of `excludedTypes` are
 * omitted.
 */
export function createRecordEventsQuery(
  reader: TrailReader,
  records: ReadableRecords,
  excludedTypes: string[],
  maxEvents = maxRecordEvents,
) {
  const newest = cachedQuery((db, {id}: {id: string}) =>
    db
      .selectFrom('event')
      .leftJoin('eventPayload', 'eventPayload.eventId', 'event.id')
      .selectAll('event')
      .select(['eventPayload.body', wasFileEncryptedLaterColumn])
      .where('event.subject', '=', records.subject)
      .where('event.subjectId', '=', id)
      .where(subqueryHasId(records.readable, id))
      .where(restrictEvents(reader, [records]))
      .$if(excludedTypes.length > 0, (query) => query.where('event.type', 'not in', excludedTypes))
      .orderBy('event.id', 'desc')
      .limit(sql.lit(maxEvents)),
  )
  return async (db: Reader, id: string) =>
    (await newest(db, {id})).map(({body, isSealed, ...event}) => ({event, payload: parseEventPayload(body, isSealed)}))
}

/**
 * Returns those of the given records that the user may read and that have audit events. One query covers all record
 * types.
 */
export async function findReadableEventSubjects(
  db: Reader,
  subjects: {subject: string; ids: string[]; readable: Expression<string>}[],
): Promise<Pick<EventTable, 'subject' | 'subjectId'>[]> {
  if (subjects.length === 0) return []
  const arms = subjects.map(
    ({
      subject,
      ids,
      readable,
    }) => sql`select distinct event.subject as subject, event.subject_id as subject_id from event
      where event.subject = ${subject} and event.subject_id in (${sql.join(ids)})
        and ${subqueryHasId(readable, sql.ref('event.subject_id'))}`,
  )
  const {rows} = await sql<Pick<EventTable, 'subject' | 'subjectId'>>`${sql.join(arms, sql` union all `)}`.execute(db)
  return rows
}
