// Actions on the documents of a personnel file: scans of orders and records, and the official's photo. All are stored
// encrypted.

import type {Deps, Tx} from '#core'
import {invalid, invalidField, notFound, orNotFound} from '#lib'
import {
  attachUploads,
  filesOfRecord,
  removeFile,
  setFileCategory,
  storeFile,
  stripUploadMetadata,
  validateUploads,
} from '#services/files'
import {readSetting} from '#services/settings'
import type {Upload} from '#web'
import {assertCanCorrectOfficial} from '../official.actions.ts'
import {lockVisibleOfficial} from '../official-file.store.ts'
import {
  type DocumentKind,
  isPhoto,
  maxPhotoKilobytes,
  officialDocumentSubject,
  photoCategory,
  scannedDocumentFileTypes,
} from './documents.ts'

type EncryptionDeps = Pick<Deps, 'keys'>
type DocumentInput = {document: Upload[]; kind: DocumentKind | null}

/**
 * Attaches scans to a personnel file, all or none.
 * @throws Refusal `not-found` or `forbidden`; `invalid` if no file was uploaded, or a file is too large or not a scan
 */
export async function attachDocuments(
  tx: Tx,
  {keys}: EncryptionDeps,
  id: string,
  {document: uploads, kind}: DocumentInput,
) {
  const owner = await lockEditableFile(tx, id)
  if (uploads.length === 0) throw invalidField('document', 'official.document.missing')
  const problems = await validateUploads(
    uploads,
    await readSetting(tx.db, 'files.megabytes', tx.today),
    scannedDocumentFileTypes,
  )
  if (problems.length > 0) throw invalid(problems)
  return attachUploads(tx, uploads, {...owner, sealWith: keys, category: kind})
}

/**
 * Changes the type of a document in a personnel file.
 * @throws Refusal `not-found` or `forbidden`
 */
export async function changeDocumentKind(tx: Tx, id: string, fileId: string, kind: DocumentKind | null) {
  const owner = await lockEditableFile(tx, id)
  const {category = null} = await requirePersonnelDocument(tx, id, fileId)
  await setFileCategory(tx.db, fileId, kind)
  tx.record({
    type: 'personnel.official.document-sorted',
    ...owner,
    before: {documentKind: category},
    after: {documentKind: kind, fileId},
  })
}

/** Deletes a document for good. @throws Refusal not-found, forbidden */
export async function removeDocument(tx: Tx, id: string, fileId: string): Promise<void> {
  await lockEditableFile(tx, id)
  await requirePersonnelDocument(tx, id, fileId)
  await removeFile(tx, fileId)
}

/**
 * Stores an official's photo, replacing any previous photo.
 * @throws Refusal `not-found` or `forbidden`; `invalid` if the upload is not an image, is too large or is damaged
 */
export async function replacePhoto(tx: Tx, {keys}: EncryptionDeps, id: string, upload: Upload): Promise<void> {
  const owner = await lockEditableFile(tx, id)
  const problems = await validateUploads([upload], Number.POSITIVE_INFINITY, ['jpg', 'png'])
  if (problems.length > 0) throw invalid(problems)
  const [photo] = await stripUploadMetadata([upload])
  if (!photo?.isClean) throw invalidField('photo', 'official.photo.damaged')
  if (photo.content.size > maxPhotoKilobytes * 1024)
    throw invalidField('photo', 'official.photo.tooLarge', {kilobytes: maxPhotoKilobytes})
  await removePhoto(tx, id)
  const {name, content} = photo
  await storeFile(tx, {...owner, name, content, sealWith: keys, category: photoCategory, field: 'photo'})
}

/**
 * Deletes an official's photo.
 * @throws Refusal `not-found` or `forbidden`
 */
export async function removePhoto(tx: Tx, id: string): Promise<void> {
  await lockEditableFile(tx, id)
  for (const file of await filesOfRecord(tx.db, officialDocumentSubject, id))
    if (isPhoto(file)) await removeFile(tx, file.id)
}

/**
 * Loads a document of an official's file. The photo does not count as a document.
 * @throws Refusal `not-found`
 */
export async function requirePersonnelDocument({db}: Pick<Tx | Deps, 'db'>, id: string, fileId: string) {
  const file = (await filesOfRecord(db, officialDocumentSubject, id)).find((each) => each.id === fileId)
  if (!file || isPhoto(file)) throw notFound()
  return file
}

async function lockEditableFile(tx: Tx, id: string) {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, id))
  assertCanCorrectOfficial(tx, row)
  return {subject: officialDocumentSubject, subjectId: row.id, unitId: row.unitId}
}
