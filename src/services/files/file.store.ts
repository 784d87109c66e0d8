// Files are stored as rows of chunks, so that they are replicated and backed up with the records they belong to.
import {type Expression, sql} from 'kysely'
import {lockRow, type Reader, rowById, subqueryHasId, type Writer} from '#core'
import {filesEncryptedAfterEventCondition} from '#services/history'
import type {FileTable, RenditionTable} from './tables.ts'

export const insertFileRow = (db: Writer, row: FileTable) => db.insertInto('file').values(row).execute()

export const insertFileChunk = (db: Writer, chunk: {fileId: string; position: number; bytes: Uint8Array}) =>
  db.insertInto('fileChunk').values(chunk).execute()

export async function readFileChunk(db: Reader, fileId: string, position: number): Promise<Buffer | null> {
  const row = await db
    .selectFrom('fileChunk')
    .select('bytes')
    .where('fileId', '=', fileId)
    .where('position', '=', position)
    .executeTakeFirst()
  return row ? Buffer.from(row.bytes.buffer, row.bytes.byteOffset, row.bytes.byteLength) : null
}

export const fileById = (db: Reader, id: string): Promise<FileTable | undefined> => rowById(db, 'file', id)

/**
 * Whether the user may read the record to which a file is attached. `readable` is a subquery for the IDs of the records
 * that the user may read.
 */
export async function isFileRecordReadable(db: Reader, id: string, readable: Expression<unknown>): Promise<boolean> {
  const row = await db
    .selectFrom('file')
    .select('id')
    .where('id', '=', id)
    .where(({ref}) => subqueryHasId(readable, ref('file.subjectId')))
    .executeTakeFirst()
  return row !== undefined
}

/** Lists a record's files in upload order. */
export const filesOfRecord = (db: Reader, subject: string, subjectId: string): Promise<FileTable[]> =>
  db
    .selectFrom('file')
    .selectAll()
    .where('subject', '=', subject)
    .where('subjectId', '=', subjectId)
    .orderBy('id')
    .execute()

export const markFileWriteComplete = (
  db: Writer,
  id: string,
  whole: Pick<FileTable, 'size' | 'sha256' | 'chunks' | 'expiresAt'>,
) => db.updateTable('file').set(whole).where('id', '=', id).execute()

/** Lists the files of several records in upload order. */
export const filesOfRecords = (db: Reader, subject: string, ids: readonly string[]): Promise<FileTable[]> =>
  ids.length === 0
    ? Promise.resolve([])
    : db
        .selectFrom('file')
        .selectAll()
        .where('subject', '=', subject)
        .where('subjectId', 'in', ids)
        .orderBy('id')
        .execute()

export const markFileReplaced = (db: Writer, id: string, replacedBy: string) =>
  db.updateTable('file').set({replacedBy}).where('id', '=', id).execute()

export const setFileTitle = (db: Writer, id: string, title: string | null) =>
  db.updateTable('file').set({title}).where('id', '=', id).execute()

export const findExtractedFileText = (db: Reader, fileId: string) =>
  db.selectFrom('fileRendition').select('text').where('fileId', '=', fileId).executeTakeFirst()

export const setFileSearchText = (db: Writer, fileId: string, searchText: string) =>
  db.updateTable('fileRendition').set({searchText}).where('fileId', '=', fileId).execute()

export const setFileCategory = (db: Writer, id: string, category: string | null) =>
  db.updateTable('file').set({category}).where('id', '=', id).execute()

export const expiredFiles = (db: Reader, now: string, limit: number): Promise<FileTable[]> =>
  db.selectFrom('file').selectAll().where('expiresAt', '<=', now).orderBy('expiresAt').limit(sql.lit(limit)).execute()

export async function deleteFiles(db: Writer, ids: string[]): Promise<void> {
  await db.deleteFrom('fileChunk').where('fileId', 'in', ids).execute()
  await db.deleteFrom('fileRendition').where('fileId', 'in', ids).execute()
  await db.deleteFrom('sentTable').where('id', 'in', ids).execute()
  await db.deleteFrom('file').where('id', 'in', ids).execute()
}

/** Locks and returns a record's unencrypted files, so that concurrent transactions cannot encrypt a file twice. */
export const lockUnencryptedFiles = (db: Writer, subject: string, subjectId: string): Promise<FileTable[]> =>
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

export const markFileEncrypted = (db: Writer, id: string, sealed: Pick<FileTable, 'name' | 'title' | 'sha256'>) =>
  db
    .updateTable('file')
    .set({...sealed, sealed: 1})
    .where('id', '=', id)
    .execute()

const attachments = (db: Reader, subject: string) =>
  db.selectFrom('event').where('event.subject', '=', subject).where('event.type', '=', 'files.file.attached')

/**
 * Whether the record's audit trail reveals the name of any attached file. A file that was later removed still counts.
 */
export async function hasFileNamesInHistory(db: Reader, subject: string, subjectId: string): Promise<boolean> {
  const event = await attachments(db, subject)
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('event.id')
    .where('event.subjectId', '=', subjectId)
    .where('eventPayload.body', 'like', '%"file":%')
    .where(({not}) => not(filesEncryptedAfterEventCondition))
    .executeTakeFirst()
  return event !== undefined
}

/** Lists the records of one type that have or once had attachments. */
export const recordsWithFiles = (db: Reader, subject: string) =>
  attachments(db, subject).select(['subjectId', 'unitId']).distinct().execute()

export type FileConversionMetadata = Omit<RenditionTable, 'text' | 'searchText'>

/**
 * Loads the stored result of extracting each file's pages (its rendition), keyed by file ID. Files that have not been
 * processed yet are omitted.
 */
export async function loadRenditions(
  db: Reader,
  files: readonly {id: string}[],
): Promise<Map<string, FileConversionMetadata>> {
  if (files.length === 0) return new Map()
  const ids = files.map(({id}) => id)
  const rows = await db
    .selectFrom('fileRendition')
    .select(['fileId', 'outcome', 'pages', 'chunks', 'retryAt', 'failures', 'size'])
    .where('fileId', 'in', ids)
    .execute()
  return new Map(rows.map((row) => [row.fileId, row]))
}

export const lockFileRow = (db: Writer, id: string) =>
  lockRow(db, db.selectFrom('file').selectAll().where('id', '=', id)).executeTakeFirst()

export const addRendition = (db: Writer, row: RenditionTable) => db.insertInto('fileRendition').values(row).execute()

export async function deleteRendition(db: Writer, {id, chunks}: FileTable): Promise<void> {
  await db.deleteFrom('fileChunk').where('fileId', '=', id).where('position', '>=', chunks).execute()
  await db.deleteFrom('fileRendition').where('fileId', '=', id).execute()
}

export const clearRenditionText = (db: Writer, fileId: string) =>
  db.updateTable('fileRendition').set({text: null, searchText: null}).where('fileId', '=', fileId).execute()
