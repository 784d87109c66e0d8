// The pictures of a site visit or a mobile unit's outing. They are added and removed in the record's form, and
// displayed only on request.

import type {Deps, Tx} from '#core'
import {attachUploads, type FileView, filesOfRecord, removeFile, validateUploads} from '#services/files'
import {readSetting} from '#services/settings'
import {field, type Input} from '#web'
import {idCheckboxesField} from '../desk/matter-form.ts'

export const pictureFields = {
  // Accepting `image/*` makes a phone offer its camera.
  files: field.files({label: 'siteVisit.field.files', accept: 'image/*,.heic,.pdf'}),
  remove: idCheckboxesField('siteVisit.field.remove'),
}
type Pictures = Input<typeof pictureFields>

export const buildPictureRemovalOptions = (stored: readonly FileView[]) => ({
  remove:
    stored.length > 0 ? {options: stored.map(({id, name}, at) => ({value: id, label: `${at + 1}. ${name}`}))} : null,
})

export const validatePictures = async ({db, clock}: Deps, {files = []}: Partial<Pictures>) =>
  files.length === 0 ? [] : validateUploads(files, await readSetting(db, 'files.megabytes', clock.today()))

export async function savePictures(tx: Tx, {files, remove}: Pictures, owner: Parameters<typeof attachUploads>[2]) {
  for (const {id} of await filesOfRecord(tx.db, owner.subject, owner.subjectId))
    if (remove.includes(id)) await removeFile(tx, id)
  await attachUploads(tx, files, owner)
}

/** Builds the numbered list of pictures for the view `damrongtham/field/_pictures` and for printouts. */
export const buildPictureList = (files: readonly FileView[]) =>
  files.map((file, at) => ({
    ...file,
    place: at + 1,
    src: /\.(jpe?g|png|webp)$/i.test(file.name) ? `${file.href}?inline` : null,
  }))
