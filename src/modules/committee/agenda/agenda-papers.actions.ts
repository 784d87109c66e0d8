import type {Tx} from '#core'
import {invalidField, type Keys, notFound} from '#lib'
import {removeFile, type ShownFile, storeFile} from '#services/files'
import type {Upload} from '#web'
import {agendaOf, editableItem, recordAgendaChange} from './agenda-item.actions.ts'
import {itemSubject} from './agenda-item.ts'
import {laterItems} from './papers.store.ts'

/**
 * Attaches papers to an item, and to the one that waits if it was carried over. Papers of a secret item are encrypted.
 * @throws Refusal invalid at `files`
 */
export async function addAttachments(
  tx: Tx,
  keys: Pick<Keys, 'file'>,
  meetingId: string,
  id: string,
  uploads: readonly Upload[],
): Promise<void> {
  await agendaOf(tx, meetingId)
  const row = await editableItem(tx, meetingId, id, null)
  if (uploads.length === 0) throw invalidField('files', 'form.required')
  const later = await laterItems(tx.db, id)
  const sealing = [row, ...later].every(({secrecy}) => secrecy === 'open') ? {} : {sealWith: keys}
  for (const item of [row, ...later.filter(({state}) => state === 'waiting')]) {
    const owner = {subject: itemSubject, subjectId: item.id, unitId: item.unitId}
    for (const {name, bytes} of uploads) await storeFile(tx, {name, bytes, ...owner, field: 'files', ...sealing})
    if (item.toldOn !== null)
      await recordAgendaChange(tx, item, {kind: 'papers', titleBefore: item.title, titleAfter: item.title})
  }
}

/** Withdraws a paper and tells members who may have read it. `files`: all papers of the item. */
export async function removeAttachment(
  tx: Tx,
  {meetingId, id, file}: {meetingId: string; id: string; file: string},
  files: readonly Pick<ShownFile, 'id' | 'name' | 'sealed'>[],
): Promise<void> {
  await agendaOf(tx, meetingId)
  const row = await editableItem(tx, meetingId, id, null)
  const attachment = files.find((each) => each.id === file)
  if (!attachment) throw notFound()
  await removeFile(tx, file)
  // the name of an encrypted paper is stored nowhere in plain text
  const titleBefore = attachment.sealed ? null : attachment.name
  if (row.toldOn !== null)
    await recordAgendaChange(tx, row, {kind: 'paperWithdrawn', titleBefore, titleAfter: row.title})
}
