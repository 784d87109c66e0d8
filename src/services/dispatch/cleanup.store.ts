import type {Writer} from '#core'
import {deleteMailForRecords} from '#services/mail'

/**
 * Deletes the dispatches and emails of records that are destroyed or hidden. Emails that are still queued are never
 * sent.
 */
export async function deleteRecordDispatches(db: Writer, subject: string, ids: string[]): Promise<void> {
  await db.deleteFrom('dispatch').where('subjectId', 'in', ids).where('subject', '=', subject).execute()
  await deleteMailForRecords(db, subject, ids)
}

/**
 * Deletes the content of a record's emails, because it contains text that has since been redacted. Queued emails then
 * fail, and their sender is notified.
 */
export async function deleteRecordEmailContent(db: Writer, id: string): Promise<void> {
  const ids = db.selectFrom('dispatch').select('id').where('subjectId', '=', id)
  await db.deleteFrom('mailPiece').where('mailId', 'in', ids).execute()
}
