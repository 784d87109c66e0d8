// Actions on the documents of a personnel file: scans of orders and records, and the official's photo. All are stored
// encrypted.

import type {Deps, Tx} from '#core'
import {invalid, invalidField, notFound, orNotFound} from '#lib'
import {attachAll, cleanUploads, fileProblems, filesOfRecord, removeFile, setCategory, storeFile} from '#services/files'
import {readSetting} from '#services/settings'
import type {Upload} from '#web'
import {requireCorrect} from '../official.actions.ts'
import {lockVisibleOfficial} from '../official-file.store.ts'
import {type DocumentKind, documentSubject, isPhoto, photoCategory, photoKilobytes, scanTypes} from './documents.ts'

type Sealing = Pick<Deps, 'keys'>
type Sent = {document: Upload[]; kind: DocumentKind | null}

/**
 * Attaches scans to a personnel file, all or none.
 * @throws Refusal `not-found` or `forbidden`; `invalid` if no file was uploaded, or a file is too large or not a scan
 */
export async function attachDocuments(tx: Tx, {keys}: Sealing, id: string, {document: uploads, kind}: Sent) {
  const owner = await correctable(tx, id)
  if (uploads.length === 0) throw invalidField('document', 'official.document.missing')
  const problems = await fileProblems(uploads, await readSetting(tx.db, 'files.megabytes', tx.today), scanTypes)
  if (problems.length > 0) throw invalid(problems)
  return attachAll(tx, uploads, {...owner, sealWith: keys, category: kind})
}

/**
 * Changes the type of a document in a personnel file.
 * @throws Refusal `not-found` or `forbidden`
 */
export async function changeDocumentKind(tx: Tx, id: string, fileId: string, kind: DocumentKind | null) {
  const owner = await correctable(tx, id)
  const {category = null} = await documentOf(tx, id, fileId)
  await setCategory(tx.db, fileId, kind)
  tx.record({
    type: 'personnel.official.document-sorted',
    ...owner,
    before: {documentKind: category},
    after: {documentKind: kind, fileId},
  })
}

/** Deletes a document for good. @throws Refusal not-found, forbidden */
export async function removeDocument(tx: Tx, id: string, fileId: string): Promise<void> {
  await correctable(tx, id)
  await documentOf(tx, id, fileId)
  await removeFile(tx, fileId)
}

/**
 * Stores an official's photo, replacing any previous photo.
 * @throws Refusal `not-found` or `forbidden`; `invalid` if the upload is not an image, is too large or is damaged
 */
export async function replacePhoto(tx: Tx, {keys}: Sealing, id: string, upload: Upload): Promise<void> {
  const owner = await correctable(tx, id)
  const problems = await fileProblems([upload], Number.POSITIVE_INFINITY, ['jpg', 'png'])
  if (problems.length > 0) throw invalid(problems)
  const [photo] = await cleanUploads([upload])
  if (!photo?.isClean) throw invalidField('photo', 'official.photo.damaged')
  if (photo.bytes.length > photoKilobytes * 1024)
    throw invalidField('photo', 'official.photo.tooLarge', {kilobytes: photoKilobytes})
  await removePhoto(tx, id)
  const {name, bytes} = photo
  await storeFile(tx, {...owner, name, bytes, sealWith: keys, category: photoCategory, field: 'photo'})
}

/**
 * Deletes an official's photo.
 * @throws Refusal `not-found` or `forbidden`
 */
export async function removePhoto(tx: Tx, id: string): Promise<void> {
  await correctable(tx, id)
  for (const file of await filesOfRecord(tx.db, documentSubject, id)) if (isPhoto(file)) await removeFile(tx, file.id)
}

/**
 * Loads a document of an official's file. The photo does not count as a document.
 * @throws Refusal `not-found`
 */
export async function documentOf({db}: Pick<Tx | Deps, 'db'>, id: string, fileId: string) {
  const file = (await filesOfRecord(db, documentSubject, id)).find((each) => each.id === fileId)
  if (!file || isPhoto(file)) throw notFound()
  return file
}

async function correctable(tx: Tx, id: string) {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, id))
  requireCorrect(tx, row)
  return {subject: documentSubject, subjectId: row.id, unitId: row.unitId}
}
