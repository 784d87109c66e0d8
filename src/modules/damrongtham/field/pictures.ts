// The pictures of a site visit or an outing: added and taken away in its form, shown only when asked for.

import type {Tx} from '#core'
import {attachAll, fileProblems, filesOfRecord, removeFile, type ShownFile, uploadsOf} from '#services/files'
import {readSetting} from '#services/settings'
import type {FieldDefinition, State} from '#web'

type Sent = {body: State['body']; uploads: Parameters<typeof uploadsOf>[0]}

export const pictureProblems = async ({db, today}: Tx, {uploads}: Sent) =>
  uploads.length === 0 ? [] : fileProblems(uploadsOf(uploads), await readSetting(db, 'files.megabytes', today))

export async function keepPictures(tx: Tx, {body, uploads}: Sent, owner: Parameters<typeof attachAll>[2]) {
  const ticked = [body.remove].flat()
  for (const {id} of await filesOfRecord(tx.db, owner.subject, owner.subjectId))
    if (ticked.includes(id)) await removeFile(tx, id)
  await attachAll(tx, uploadsOf(uploads), owner)
}

export function pictureFields(there: readonly ShownFile[]): FieldDefinition[] {
  const options = there.map(({id, name}, at) => ({value: id, label: `${at + 1}. ${name}`}))
  const remove = {name: 'remove', kind: 'checkboxes', label: 'siteVisit.field.remove', optional: true, options} as const
  // with `image/*` a phone offers its camera
  const accept = 'image/*,.heic,.pdf'
  return [
    {name: 'files', kind: 'file', label: 'siteVisit.field.files', optional: true, multiple: true, accept},
    ...(there.length > 0 ? [remove] : []),
  ]
}

/** For the view `damrongtham/field/_pictures`, and for the list on paper. */
export const picturesOf = (files: readonly ShownFile[]) =>
  files.map((file, at) => ({
    ...file,
    place: at + 1,
    src: /\.(jpe?g|png|webp)$/i.test(file.name) ? `${file.href}?inline` : null,
  }))
