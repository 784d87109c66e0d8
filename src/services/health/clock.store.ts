import type {Kysely} from 'kysely'
import {type Database, isMissingTableError, type Reader, upsert, type Writer} from '#core'

declare module '#core' {
  interface Database {
    trustedTime: {name: string; at: string}
  }
}

const name = 'clock'

/**
 * Reads the last trusted time. Returns null for a new installation, a restored backup, or data from a version that did
 * not store the time.
 */
export const readTrustedTime = (db: Reader): Promise<string | null> =>
  db
    .selectFrom('trustedTime')
    .select('at')
    .executeTakeFirst()
    .then(
      (row) => row?.at ?? null,
      (error) => (isMissingTableError(error) ? null : Promise.reject(error)),
    )

/** Updates the trusted time, unless another process has changed it since `from` was read. */
export const advanceTrustedTime = (db: Kysely<Database>, from: string | null, at: string): Promise<unknown> =>
  from === null
    ? db.insertInto('trustedTime').values({name, at}).execute()
    : db.updateTable('trustedTime').set({at}).where('at', '=', from).execute()

export const storeTrustedTime = (db: Writer, at: string) =>
  upsert(db, 'trustedTime', {name, at}, ['name'], {at}).execute()

export const selectClockConfirmations = (db: Reader) =>
  db.selectFrom('event').select('subjectId as id').where('subject', '=', 'Health')
