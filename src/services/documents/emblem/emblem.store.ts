// Emblems are stored files. A replaced emblem is never deleted, because archived documents refer to it.
import type {Deps, Reader} from '#core'
import {fileById, filesOfRecord, nullIfUnreadable, readWholeFile} from '#services/files'

export const emblemRecord = {subject: 'Emblem', subjectId: 'office'}

/** The file category that marks the emblem used on new documents. */
export const activeEmblemCategory = 'in-use'

export const emblemRecordIds = (db: Reader) =>
  db.selectFrom('file').select('subjectId as id').where('subject', '=', emblemRecord.subject).distinct()

/** Lists the emblem files marked as in use. Simultaneous uploads can leave several, in which case the last applies. */
export const listActiveEmblemFiles = async (db: Reader) =>
  (await filesOfRecord(db, emblemRecord.subject, emblemRecord.subjectId)).filter(
    ({category}) => category === activeEmblemCategory,
  )

export const currentEmblemId = async (db: Reader): Promise<string | null> =>
  (await listActiveEmblemFiles(db)).at(-1)?.id ?? null

/** Returns an emblem as a data URL, or null if its file is damaged. */
export async function loadEmblemDataUrl(deps: Pick<Deps, 'db' | 'keys'>, id: string): Promise<string | null> {
  const file = await fileById(deps.db, id)
  const bytes = await readWholeFile(deps, id).catch(nullIfUnreadable)
  return file && bytes ? `data:${file.mediaType};base64,${Buffer.from(bytes).toString('base64')}` : null
}
