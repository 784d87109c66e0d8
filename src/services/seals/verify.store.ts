import {sql} from 'kysely'
import {cachedQuery, type Database, type Reader} from '#core'

export type EventToVerify = Database['event'] & {salt: string | null; body: string | null}

/** Small enough that the embedded database reads a batch at once, instead of sending it through its second thread. */
export const verificationBatchSize = 500

const eventsAfter = cachedQuery((db: Reader, {after, last}: {after: string; last: string | undefined}) =>
  db
    .selectFrom('event')
    .leftJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .selectAll('event')
    .select(['eventPayload.salt', 'eventPayload.body'])
    .where('event.id', '>', after)
    .$if(last !== undefined, (query) => query.where('event.id', '<=', last ?? ''))
    .orderBy('event.id')
    .limit(sql.lit(verificationBatchSize)),
)

/** The next events after an id and up to `last`, with those payloads that still exist. */
export const loadNextEventBatch = (db: Reader, after: string, last?: string): Promise<EventToVerify[]> =>
  eventsAfter(db, {after, last})

/**
 * Checks the next batch of `table` after an id. Returns the ids of rows that lack an audit event (`untold`) and the
 * batch's last id.
 */
export async function findRowsWithoutAuditEvent(
  db: Reader,
  {table, subject}: {table: string; subject: string},
  after: string,
  limit: number,
): Promise<{untold: string[]; last: string | undefined}> {
  const {rows} = await sql<{id: string; told: number}>`
    select id, exists (select 1 from event where subject = ${subject} and subject_id = those.id) as told
    from (select id from ${sql.table(table)} where id > ${after} order by id limit ${sql.lit(limit)}) as those
    order by id`.execute(db)
  return {untold: rows.filter(({told}) => !Number(told)).map(({id}) => id), last: rows.at(-1)?.id}
}

/** Which of these events had their payload deleted by a logged disposal. */
export async function findDisposedEventIds(db: Reader, ids: string[]): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const rows = await db
    .selectFrom('event')
    .select('subjectId')
    .where('subject', '=', 'Event')
    .where('type', '=', 'trail.payload.disposed')
    .where('subjectId', 'in', ids)
    .execute()
  return new Set(rows.map(({subjectId}) => subjectId))
}

/**
 * Lists the events that `loadNextEventBatch` would miss, because MariaDB sorts an id that begins with a control
 * character before the empty string.
 */
export const listEventsMissedByPaging = (db: Reader) =>
  db.selectFrom('event').select('id').where('id', '<=', '').execute()
