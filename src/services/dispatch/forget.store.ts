import type {Writer} from '#core'
import {forgetMailAbout} from '#services/mail'

/** For records that are destroyed or hidden. Mail that is still queued is never sent. */
export async function forgetDispatches(db: Writer, subject: string, ids: string[]): Promise<void> {
  await db.deleteFrom('dispatch').where('subjectId', 'in', ids).where('subject', '=', subject).execute()
  await forgetMailAbout(db, subject, ids)
}

/** For a record with hidden text that its mail still contains: queued mail fails, and its sender is notified. */
export async function stopDispatches(db: Writer, id: string): Promise<void> {
  const ids = db.selectFrom('dispatch').select('id').where('subjectId', '=', id)
  await db.deleteFrom('mailPiece').where('mailId', 'in', ids).execute()
}
