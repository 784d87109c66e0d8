// The trail's tables: rows are added and never changed. Payloads are kept apart, so that personal data can be deleted.

import {hash, randomBytes} from 'node:crypto'
import {type Keys, newId, readJson} from '#lib'
import {mapInBatches} from '../db/batches.ts'
import {insertMany, insertRowWithCachedSql} from '../db/cached-insert.ts'
import type {Reader, Writer} from '../db/database.ts'
import {columnContains} from '../db/dialect.ts'
import type {NewEvent} from './event.ts'
import {eventMac, serialiseEvent} from './event-mac.ts'
import type {EventTable} from './tables.ts'

export type EventOrigin = Pick<EventTable, 'accountId' | 'actor' | 'at' | 'address' | 'requestId'> &
  Pick<Payload, 'storyAt'>

/** Appends events with their payloads; returns the event rows. */
export async function appendEvents(
  db: Writer,
  keys: Keys,
  origin: EventOrigin,
  newEvents: NewEvent[],
): Promise<EventTable[]> {
  const made = await mapInBatches(newEvents, (newEvent) => buildEventRows(keys, origin, newEvent))
  const payloads = made.flatMap((each) => (each.payload ? [each.payload] : []))
  const [only] = made
  if (only && made.length === 1) {
    await insertRowWithCachedSql(db, 'event', only.event)
    if (only.payload) await insertRowWithCachedSql(db, 'eventPayload', only.payload)
  } else {
    await insertMany(
      db,
      'event',
      made.map((each) => each.event),
    )
    await insertMany(db, 'eventPayload', payloads)
  }
  return made.map((each) => each.event)
}

export function buildEventRows(keys: Keys, origin: EventOrigin, newEvent: NewEvent, id = newId()) {
  const {type, subject, subjectId, unitId = null, actingFor = null, before, after, reason} = newEvent
  const {at, accountId, actor, address, requestId, storyAt} = origin
  const hasPayload = before !== undefined || after !== undefined || reason !== undefined || storyAt !== undefined
  const body = hasPayload ? JSON.stringify({before, after, reason, storyAt}) : null
  const salt = body === null ? '' : randomBytes(16).toString('base64url')
  const payloadHash = body === null ? null : hashPayload(salt, body)
  const event = {
    id,
    at,
    accountId,
    actor,
    actingFor,
    type,
    subject,
    subjectId,
    unitId,
    address,
    requestId,
    payloadHash,
    mac: '',
  }
  event.mac = eventMac(keys, id, serialiseEvent(event))
  return {event, payload: body === null ? null : {eventId: id, salt, body}}
}

/**
 * Hashes an audit event's payload with its salt (SHA-256, in hexadecimal). The hash is stored in the event and remains
 * after the payload is deleted.
 */
export const hashPayload = (salt: string, body: string): string => hash('sha256', `${salt}\n${body}`, 'hex')

/** The history of one record, newest first, with payloads where they still exist. */
export async function loadRecordEvents(db: Reader, subject: string, subjectId: string, limit = 100) {
  const rows = await db
    .selectFrom('event')
    .leftJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .selectAll('event')
    .select('eventPayload.body')
    .where('event.subject', '=', subject)
    .where('event.subjectId', '=', subjectId)
    .orderBy('event.id', 'desc')
    .limit(limit)
    .execute()
  return rows.map(({body, ...event}) => ({...event, payload: body === null ? null : readJson<Payload>(body)}))
}

export type Payload = Pick<NewEvent, 'before' | 'after' | 'reason'> & {
  /**
   * Used only in the example province: the fictional time of the event, which histories and trail pages show. The
   * event's own timestamp cannot be used, because the fictional time may be in the future and the trail accepts no
   * future timestamps.
   */
  storyAt?: string | undefined
}

/** The id of the newest event, null in an empty trail. */
export async function findNewestEventId(db: Reader): Promise<string | null> {
  const row = await db.selectFrom('event').select('id').orderBy('id', 'desc').limit(1).executeTakeFirst()
  return row?.id ?? null
}

/** Loads the latest event of each record, keyed by record ID. Pass only the IDs of records that the user may see. */
export async function loadLatestEventByRecord(
  db: Reader,
  subject: string,
  subjectIds: string[],
): Promise<Map<string, Pick<EventTable, 'actor' | 'at' | 'type'>>> {
  if (subjectIds.length === 0) return new Map()
  const latest = db
    .selectFrom('event')
    .select((select) => select.fn.max('id').as('id'))
    .where('subject', '=', subject)
    .where('subjectId', 'in', subjectIds)
    .groupBy('subjectId')
  const rows = await db
    .selectFrom('event')
    .innerJoin(latest.as('latest'), 'latest.id', 'event.id')
    .select(['event.subjectId', 'event.actor', 'event.at', 'event.type'])
    .execute()
  return new Map(rows.map(({subjectId, ...event}) => [subjectId, event]))
}

/** The events of these records that still have their payloads, oldest first. */
export async function listEventPayloads(db: Reader, subject: string, subjectIds: string[]) {
  if (subjectIds.length === 0) return []
  const rows = await db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['event.subjectId', 'event.at', 'event.type', 'eventPayload.body'])
    .where('event.subject', '=', subject)
    .where('event.subjectId', 'in', subjectIds)
    .orderBy('event.id')
    .execute()
  return rows.map(({body, ...event}) => ({...event, ...readJson<Payload>(body)}))
}

/**
 * Lists the previous values of a field, as recorded in audit events of the given `types`. It covers all records of the
 * record type `subject`.
 */
export async function listFormerFieldValues(db: Reader, subject: string, types: string[], field: string) {
  const rows = await db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('eventPayload.body')
    .where('event.subject', '=', subject)
    .where('event.type', 'in', types)
    .where(({ref}) => columnContains(ref('eventPayload.body'), `"${field}"`))
    .execute()
  return rows.flatMap(({body}) => readJson<Payload>(body).before?.[field] ?? [])
}
