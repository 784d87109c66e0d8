import type {Tx} from '#core'
import {conflict, invalidField, type Keys, notFound, orNotFound} from '#lib'
import {allFileKinds} from '#lib/file-kinds'
import {
  fileById,
  filesOfRecord,
  listEarlierFileVersions,
  readCustomFileTitle,
  readFileDisplayTitle,
  removeFile,
  replaceFile,
  retitleFile,
  storeFile,
} from '#services/files'
import type {Upload} from '#web'
import {lockEditableAgendaItem, lockMeetingAgenda, recordAgendaChange} from './agenda-item.actions.ts'
import {agendaItems} from './agenda-item.store.ts'
import {agendaItemSubject} from './agenda-item.ts'
import {enclosureSearchSource} from './agenda-search.store.ts'
import {listCarryOverSuccessors, retireEnclosureNumber} from './papers.store.ts'

/**
 * Attaches files to an agenda item, and to any pending item to which it was carried over. The files of a secret item
 * are encrypted.
 * @returns the IDs of the item's new files
 * @throws Refusal invalid at `files`
 */
export async function addAgendaAttachments(
  tx: Tx,
  keys: Pick<Keys, 'file'>,
  meetingId: string,
  id: string,
  uploads: readonly (Upload & {title?: string | null})[],
  {isNew = false} = {},
): Promise<string[]> {
  await lockMeetingAgenda(tx, meetingId)
  const row = await lockEditableAgendaItem(tx, meetingId, id, null)
  if (uploads.length === 0) throw invalidField('files', 'form.required')
  const later = await listCarryOverSuccessors(tx.db, id)
  const sealing = [row, ...later].every(({secrecy}) => secrecy === 'open') ? {} : {sealWith: keys}
  const ids: string[] = []
  for (const item of [row, ...later.filter(({state}) => state === 'waiting')]) {
    const owner = {subject: agendaItemSubject, subjectId: item.id, unitId: item.unitId}
    for (const {name, title = null, content} of uploads)
      ids.push(await storeFile(tx, {name, title, content, ...owner, field: 'files', kinds: allFileKinds, ...sealing}))
    // A new item has just been announced, so its files need no separate notification.
    if (item.toldOn !== null && !isNew)
      await recordAgendaChange(tx, item, {kind: 'papers', titleBefore: item.title, titleAfter: item.title})
  }
  return ids.slice(0, uploads.length)
}

/**
 * Changes the titles of an item's attachments. Each `key` is a file ID. Members get one notification for all changes.
 */
export async function retitleAgendaAttachments(
  tx: Tx,
  keys: Keys,
  {meetingId, id, version}: {meetingId: string; id: string; version: number},
  titles: readonly {key: string; title: string | null}[],
): Promise<void> {
  await lockMeetingAgenda(tx, meetingId)
  const row = await lockEditableAgendaItem(tx, meetingId, id, version)
  const changed: {subject: string; subjectId: string}[] = []
  for (const {key, title} of titles)
    if (await retitleFile(tx, keys, key, title)) changed.push({subject: 'File', subjectId: key})
  if (changed.length === 0) return
  // Increments the item's version, so that a form opened earlier cannot restore the old titles.
  await agendaItems.update(tx, row, {})
  await enclosureSearchSource.index?.follow(tx, changed)
  if (row.toldOn !== null)
    await recordAgendaChange(tx, row, {kind: 'paperRetitled', titleBefore: row.title, titleAfter: row.title})
}

/**
 * Replaces an attachment with a corrected file, and keeps the old file as an earlier version.
 * @returns the new file's ID
 */
export async function replaceAgendaAttachment(
  tx: Tx,
  keys: Keys,
  {meetingId, id, file}: {meetingId: string; id: string; file: string},
  {name, content}: Upload,
): Promise<string> {
  await lockMeetingAgenda(tx, meetingId)
  const row = await lockEditableAgendaItem(tx, meetingId, id, null)
  const old = await fileById(tx.db, file)
  if (old?.subject !== agendaItemSubject || old.subjectId !== id) throw notFound()
  if (old.replacedBy) throw conflict('pack.problem.replaced')
  // An attachment cannot be replaced once its item has been carried over to a later meeting. The later item has its own
  // copy of the file, which would stay uncorrected.
  if ((await listCarryOverSuccessors(tx.db, id)).length > 0) throw conflict('pack.problem.carriedOver')
  const sealing = row.secrecy !== 'open' || old.sealed ? {sealWith: keys} : {}
  const fileId = await replaceFile(tx, old, {
    name,
    // Once the agenda has been sent to members, a replacement file keeps the title that they saw. Before that, only a
    // custom title is carried over.
    title: row.toldOn === null ? readCustomFileTitle(keys, old) : readFileDisplayTitle({keys}, old),
    content,
    field: 'file',
    kinds: allFileKinds,
    ...sealing,
  })
  if (row.toldOn !== null)
    await recordAgendaChange(tx, row, {kind: 'paperReplaced', titleBefore: row.title, titleAfter: row.title})
  return fileId
}

/**
 * Removes an attachment with its earlier versions, and notifies members who already have the agenda. An earlier version
 * can be removed on its own, without a notification.
 */
export async function removeAgendaAttachment(
  tx: Tx,
  {meetingId, id, file}: {meetingId: string; id: string; file: string},
): Promise<void> {
  await lockMeetingAgenda(tx, meetingId)
  const row = await lockEditableAgendaItem(tx, meetingId, id, null)
  const files = await filesOfRecord(tx.db, agendaItemSubject, id)
  const attachment = orNotFound(files.find((each) => each.id === file))
  await retireEnclosureNumber(tx.db, id, file)
  for (const each of [attachment, ...listEarlierFileVersions(files, attachment)]) await removeFile(tx, each.id)
  if (attachment.replacedBy) return
  // The record of agenda changes is stored in plain text, so it must not include the name of an encrypted attachment.
  const titleBefore = attachment.sealed ? null : (attachment.title ?? attachment.name)
  if (row.toldOn !== null)
    await recordAgendaChange(tx, row, {kind: 'paperWithdrawn', titleBefore, titleAfter: row.title})
}
