import type {Writer} from '#core'
import {forgetMailAbout} from '#services/mail'

/** For records that are destroyed or hidden. What has not gone yet never goes. */
export async function forgetDispatches(db: Writer, subject: string, ids: string[]): Promise<void> {
  await db.deleteFrom('dispatch').where('subjectId', 'in', ids).where('subject', '=', subject).execute()
  await forgetMailAbout(db, subject, ids)
}

/** Words of the record were hidden, which its mail still holds: what has not gone yet fails, and its sender is told. */
export async function stopDispatches(db: Writer, id: string): Promise<void> {
  const ids = db.selectFrom('dispatch').select('id').where('subjectId', '=', id)
  await db.deleteFrom('mailPiece').where('mailId', 'in', ids).execute()
}
