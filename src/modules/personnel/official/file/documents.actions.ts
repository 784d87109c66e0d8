// Documents in an official's file: scans of orders and of his record, stored encrypted.

import type {Deps, Tx} from '#core'
import {invalidField, notFound} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Upload} from '#web'
import {requireCorrect} from '../official.actions.ts'
import {lockVisibleOfficial} from '../official-file.store.ts'
import {documentSubject} from './read-file.ts'

const kinds = ['pdf', 'jpg', 'png'] as const

/** @throws Refusal not-found, forbidden; invalid when the file is missing, too large or of another kind */
export async function attachDocument(tx: Tx, {keys}: Pick<Deps, 'keys'>, id: string, upload: Upload | null) {
  const row = await correctable(tx, id)
  if (!upload) throw invalidField('document', 'official.document.missing')
  const {name, bytes} = upload
  await storeFile(tx, {
    name,
    bytes,
    subject: documentSubject,
    subjectId: row.id,
    unitId: row.unitId,
    kinds,
    sealWith: keys,
    field: 'document',
  })
}

/** Deletes a document for good. @throws Refusal not-found, forbidden */
export async function removeDocument(tx: Tx, id: string, fileId: string): Promise<void> {
  const row = await correctable(tx, id)
  const files = await filesOfRecord(tx.db, documentSubject, row.id)
  if (!files.some((file) => file.id === fileId)) throw notFound()
  await removeFile(tx, fileId)
}

async function correctable(tx: Tx, id: string) {
  const row = await lockVisibleOfficial(tx.db, tx.ability, id)
  if (!row) throw notFound()
  requireCorrect(tx, row)
  return row
}
