// Backups have no table: each is logged as an event, which every later backup contains too.

import type {Reader} from '#core'
import {maxBackwardClockJumpMs, readJson, trustedNow} from '#lib'

export const backupJobName = 'backup.make'
export const backupSubject = 'Backup'
export const backupMadeEvent = 'backup.file.made'

export const selectBackupIds = (db: Reader) =>
  db.selectFrom('event').select('subjectId as id').where('subject', '=', backupSubject)

/**
 * Returns the time of the last successful backup. Backups dated in the future are ignored, because they would hide that
 * no backup has been made since.
 */
export async function findLastBackupTime(db: Reader): Promise<string | null> {
  const row = await db
    .selectFrom('event')
    .select('at')
    .where('type', '=', backupMadeEvent)
    .where('at', '<', new Date(trustedNow() + maxBackwardClockJumpMs).toISOString())
    .orderBy('id', 'desc')
    .limit(1)
    .executeTakeFirst()
  return row?.at ?? null
}

/** The path and size of the backups that this installation has made, newest first. */
export async function listRecordedBackupFiles(db: Reader, limit?: number): Promise<{file: string; bytes: number}[]> {
  const query = db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('eventPayload.body')
    .where('event.subject', '=', backupSubject)
    .where('event.type', '=', backupMadeEvent)
    .orderBy('event.id', 'desc')
  const rows = await (limit ? query.limit(limit) : query).execute()
  return rows.map(({body}) => readJson<{after: {file: string; bytes: number}}>(body).after)
}

export async function allAuditEventsExist(db: Reader, ids: string[]): Promise<boolean> {
  const found = await db.selectFrom('event').select('id').where('id', 'in', ids).execute()
  return found.length === ids.length
}

export async function totalAttachmentBytes(db: Reader): Promise<number> {
  const {bytes} = await db
    .selectFrom('file')
    .select(({fn}) => fn.sum('size').as('bytes'))
    .executeTakeFirstOrThrow()
  return Number(bytes)
}

/** The time of the first event in the trail. */
export async function findFirstEventTime(db: Reader): Promise<string | null> {
  const row = await db.selectFrom('event').select('at').orderBy('id').limit(1).executeTakeFirst()
  return row?.at ?? null
}

/**
 * Returns a fingerprint of the audit trail: its event count and newest id. It changes with every new event, even an
 * event dated before the newest.
 */
export async function readTrailFingerprint(db: Reader): Promise<string> {
  const {count, newest} = await db
    .selectFrom('event')
    .select(({fn}) => [fn.countAll().as('count'), fn.max('id').as('newest')])
    .executeTakeFirstOrThrow()
  return `${count} ${newest}`
}

export const keyFileCopiedEventType = 'backup.key.copied'

/** Whether an administrator has said that the key file was copied to another place. */
export const isKeyFileCopyConfirmed = async (db: Reader): Promise<boolean> =>
  (await db.selectFrom('event').select('id').where('type', '=', keyFileCopiedEventType).limit(1).executeTakeFirst()) !==
  undefined

export const hasAnyOfficial = async (db: Reader): Promise<boolean> =>
  (await db.selectFrom('official').select('id').limit(1).executeTakeFirst()) !== undefined

export const isAnyJobRunning = async (db: Reader, now: string): Promise<boolean> =>
  (await db.selectFrom('job').select('id').where('state', '=', 'running').where('leaseUntil', '>', now).execute())
    .length > 0
