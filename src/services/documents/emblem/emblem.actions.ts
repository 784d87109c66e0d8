import type {Tx} from '#core'
import {invalid, invalidField, withWholeContent} from '#lib'
import {setFileCategory, storeFile, stripUploadMetadata, validateUploads} from '#services/files'
import type {Upload} from '#web'
import {activeEmblemCategory, emblemRecord, listActiveEmblemFiles} from './emblem.store.ts'
import {measurePicture} from './picture.ts'

export const emblemKinds = ['png', 'jpg'] as const

/** Every print page and Word file contains the picture, so it must be small. */
export const maxEmblemKilobytes = 300

/** The emblem's maximum aspect ratio. A wider image would overlap a memorandum's title. */
const maxAspectRatio = 2

async function storeEmblem(tx: Tx, upload: Upload): Promise<string> {
  const problems = await validateUploads([upload], Number.POSITIVE_INFINITY, emblemKinds)
  if (problems.length > 0) throw invalid(problems)
  const [cleaned] = await stripUploadMetadata([upload])
  const picture = cleaned?.isClean ? await withWholeContent(cleaned.content, measurePicture) : null
  if (!cleaned || !picture?.width || !picture.height) throw invalidField('picture', 'emblem.problem.damaged')
  const {content} = cleaned
  if (content.size > maxEmblemKilobytes * 1024)
    throw invalidField('picture', 'emblem.problem.tooLarge', {maxKilobytes: maxEmblemKilobytes})
  const {width, height} = picture
  if (Math.max(width / height, height / width) > maxAspectRatio) throw invalidField('picture', 'emblem.problem.shape')
  return storeFile(tx, {...emblemRecord, ...upload, content, category: activeEmblemCategory})
}

/**
 * Sets the emblem image that is printed on new documents. With null, documents leave the space blank, for paper with a
 * pre-printed emblem.
 * @throws Refusal forbidden, invalid
 */
export async function changeEmblem(tx: Tx, upload: Upload | null): Promise<void> {
  tx.require('change', 'Setting', {})
  const earlier = await listActiveEmblemFiles(tx.db)
  const fileId = upload && (await storeEmblem(tx, upload))
  for (const {id} of earlier) await setFileCategory(tx.db, id, null)
  const before = {fileId: earlier.at(-1)?.id ?? null}
  tx.record({type: 'documents.emblem.changed', ...emblemRecord, before, after: {fileId}})
}
