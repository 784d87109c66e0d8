import {lockRow, type Reader, type Writer} from '#core'
import {isSealedSince} from '#services/history'
import type {FileTable} from './tables.ts'

/** Locked, so that two transactions never encrypt the same file twice. */
export const lockPlainFiles = (db: Writer, subject: string, subjectId: string): Promise<FileTable[]> =>
  lockRow(
    db,
    db
      .selectFrom('file')
      .selectAll()
      .where('subject', '=', subject)
      .where('subjectId', '=', subjectId)
      .where('sealed', '=', 0),
  ).execute()

export const replaceChunk = (db: Writer, fileId: string, position: number, bytes: Uint8Array) =>
  db.updateTable('fileChunk').set({bytes}).where('fileId', '=', fileId).where('position', '=', position).execute()

export const markSealed = (db: Writer, id: string, sealed: Pick<FileTable, 'name' | 'sha256'>) =>
  db
    .updateTable('file')
    .set({...sealed, sealed: 1})
    .where('id', '=', id)
    .execute()

const attachments = (db: Reader, subject: string) =>
  db.selectFrom('event').where('event.subject', '=', subject).where('event.type', '=', 'files.file.attached')

/** Whether the record's history shows the name of a file, which may have been removed since. */
export async function showsFileNames(db: Reader, subject: string, subjectId: string): Promise<boolean> {
  const event = await attachments(db, subject)
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('event.id')
    .where('event.subjectId', '=', subjectId)
    .where('eventPayload.body', 'like', '%"file":%')
    .where(({not}) => not(isSealedSince))
    .executeTakeFirst()
  return event !== undefined
}

/** The records of a kind that have files, or once had. */
export const recordsWithFiles = (db: Reader, subject: string) =>
  attachments(db, subject).select(['subjectId', 'unitId']).distinct().execute()
