// The event that marks a restore. It is written among the restored rows and not by `transact`, so that no restore can
// finish without it, whichever version of the schema the backup has.
import {decodeTime, ulid} from 'ulid'
import {hasClockJumpedSince, type Keys, maxClockAheadOfRestoredDataMs, systemNow} from '#lib'
import {snakeCase} from '../db/camel-case.ts'
import type {Reader} from '../db/database.ts'
import type {RawRow} from '../db/snapshot.ts'
import {buildEventRows, findNewestEventId} from './trail.store.ts'

const restoreEventType = 'backup.file.restored'

/** A restore as the audit trail records it: who ran it, from which network address, and which backup was restored. */
export type RestoreRecord = {actor: string; address: string | null; file: string; backedUpAt: string}

/** Builds the rows of a restore's event. Call it after the backup's own events are in the database. */
export async function buildRestoreEventRows(
  db: Reader,
  keys: Keys,
  {actor, address, ...after}: RestoreRecord,
): Promise<{table: string; rows: RawRow[]}[]> {
  const time = chooseEventTime(await findNewestEventId(db))
  const id = ulid(time)
  const origin = {accountId: null, actor, address, requestId: null, at: new Date(time).toISOString()}
  const restore = {type: restoreEventType, subject: 'Backup', subjectId: id, after}
  const {event, payload} = buildEventRows(keys, origin, restore, id)
  const toRawRow = (row: object) => Object.fromEntries(Object.entries(row).map(([name, it]) => [snakeCase(name), it]))
  return [
    {table: 'event', rows: [toRawRow(event)]},
    {table: 'event_payload', rows: payload ? [toRawRow(payload)] : []},
  ]
}

/**
 * Dates the event after all restored events, which seals may cover already. A suspect system time is not used, because
 * the clock check would take the event as proof that the time is right.
 */
function chooseEventTime(newestEventId: string | null): number {
  if (newestEventId === null) return systemNow()
  const newest = decodeTime(newestEventId)
  return hasClockJumpedSince(newest, maxClockAheadOfRestoredDataMs) ? newest + 1 : Math.max(systemNow(), newest + 1)
}

/**
 * The event id of the latest restore, if there was one. A credential that only the browser stores is bound to this id,
 * so that a restore ends it.
 */
export async function findLastRestoreId(db: Reader): Promise<string | undefined> {
  const restores = db.selectFrom('event').select('id').where('type', '=', restoreEventType)
  return (await restores.orderBy('id', 'desc').limit(1).executeTakeFirst())?.id
}
