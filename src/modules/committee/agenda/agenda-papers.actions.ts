import type {Tx} from '#core'
import {conflict, invalidField, type Keys, notFound, orNotFound} from '#lib'
import {allFileKinds} from '#lib/file-kinds'
import {
  earlierVersions,
  fileById,
  filesOfRecord,
  fileTitle,
  removeFile,
  replaceFile,
  retitleFile,
  storeFile,
  typedTitle,
} from '#services/files'
import type {Upload} from '#web'
import {agendaOf, editableItem, recordAgendaChange} from './agenda-item.actions.ts'
import {items} from './agenda-item.store.ts'
import {itemSubject} from './agenda-item.ts'
import {enclosureSource} from './agenda-search.store.ts'
import {laterItems, leaveEnclosureGap} from './papers.store.ts'

/**
 * Attaches papers to an item, and to the one that waits if it was carried over. Papers of a secret item are encrypted.
 * @returns the ids of the item's new files
 * @throws Refusal invalid at `files`
 */
export async function addAttachments(
  tx: Tx,
  keys: Pick<Keys, 'file'>,
  meetingId: string,
  id: string,
  uploads: readonly (Upload & {title?: string | null})[],
  {isNew = false} = {},
): Promise<string[]> {
  await agendaOf(tx, meetingId)
  const row = await editableItem(tx, meetingId, id, null)
  if (uploads.length === 0) throw invalidField('files', 'form.required')
  const later = await laterItems(tx.db, id)
  const sealing = [row, ...later].every(({secrecy}) => secrecy === 'open') ? {} : {sealWith: keys}
  const ids: string[] = []
  for (const item of [row, ...later.filter(({state}) => state === 'waiting')]) {
    const owner = {subject: itemSubject, subjectId: item.id, unitId: item.unitId}
    for (const {name, title = null, bytes} of uploads)
      ids.push(await storeFile(tx, {name, title, bytes, ...owner, field: 'files', kinds: allFileKinds, ...sealing}))
    // a new item was announced just now
    if (item.toldOn !== null && !isNew)
      await recordAgendaChange(tx, item, {kind: 'papers', titleBefore: item.title, titleAfter: item.title})
  }
  return ids.slice(0, uploads.length)
}

/** Corrects the titles of an item's papers, each named by its id as `key`. Members are told once. */
export async function retitleAttachments(
  tx: Tx,
  keys: Keys,
  {meetingId, id, version}: {meetingId: string; id: string; version: number},
  titles: readonly {key: string; title: string | null}[],
): Promise<void> {
  await agendaOf(tx, meetingId)
  const row = await editableItem(tx, meetingId, id, version)
  const changed: {subject: string; subjectId: string}[] = []
  for (const {key, title} of titles)
    if (await retitleFile(tx, keys, key, title)) changed.push({subject: 'File', subjectId: key})
  if (changed.length === 0) return
  // a new version, so that a form opened earlier does not bring the old titles back
  await items.update(tx, row, {})
  await enclosureSource.index?.follow(tx, changed)
  if (row.toldOn !== null)
    await recordAgendaChange(tx, row, {kind: 'paperRetitled', titleBefore: row.title, titleAfter: row.title})
}

/** Puts a corrected paper in the place of one, which stays as its earlier version. @returns the new file's id */
export async function replaceAttachment(
  tx: Tx,
  keys: Keys,
  {meetingId, id, file}: {meetingId: string; id: string; file: string},
  {name, bytes}: Upload,
): Promise<string> {
  await agendaOf(tx, meetingId)
  const row = await editableItem(tx, meetingId, id, null)
  const old = await fileById(tx.db, file)
  if (old?.subject !== itemSubject || old.subjectId !== id) throw notFound()
  if (old.replacedBy) throw conflict('pack.problem.replaced')
  // the later item has copies of its own, which would stay uncorrected
  if ((await laterItems(tx.db, id)).length > 0) throw conflict('pack.problem.carriedOver')
  const sealing = row.secrecy !== 'open' || old.sealed ? {sealWith: keys} : {}
  const fileId = await replaceFile(tx, old, {
    name,
    // members know it by the title on the agenda
    title: row.toldOn === null ? typedTitle(keys, old) : fileTitle({keys}, old),
    bytes,
    field: 'file',
    kinds: allFileKinds,
    ...sealing,
  })
  if (row.toldOn !== null)
    await recordAgendaChange(tx, row, {kind: 'paperReplaced', titleBefore: row.title, titleAfter: row.title})
  return fileId
}

/**
 * Withdraws a paper with its earlier versions, and tells members who may have read it. An earlier version can be withdrawn
 * alone, of which nobody is told.
 */
export async function removeAttachment(
  tx: Tx,
  {meetingId, id, file}: {meetingId: string; id: string; file: string},
): Promise<void> {
  await agendaOf(tx, meetingId)
  const row = await editableItem(tx, meetingId, id, null)
  const files = await filesOfRecord(tx.db, itemSubject, id)
  const attachment = orNotFound(files.find((each) => each.id === file))
  await leaveEnclosureGap(tx.db, id, file)
  for (const each of [attachment, ...earlierVersions(files, attachment)]) await removeFile(tx, each.id)
  if (attachment.replacedBy) return
  // the name of an encrypted paper is stored nowhere in plain text
  const titleBefore = attachment.sealed ? null : (attachment.title ?? attachment.name)
  if (row.toldOn !== null)
    await recordAgendaChange(tx, row, {kind: 'paperWithdrawn', titleBefore, titleAfter: row.title})
}
