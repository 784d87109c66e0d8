import {removeFile, type ShownFile, storeFile} from '../../platform/files/index.ts'
import type {Upload} from '../../platform/http/context.ts'
import {invalidField, notFound} from '../../platform/refusal.ts'
import type {Keys} from '../../platform/secrets.ts'
import type {Work} from '../../platform/work.ts'
import {agendaOf, itemKept, tellChange} from './agenda-item.actions.ts'
import {itemSubject} from './agenda-item.ts'

/** Attaches papers to an item. Papers of a secret item are encrypted. @throws Refusal invalid at `files` */
export async function addPapers(
  work: Work,
  keys: Pick<Keys, 'file'>,
  meetingId: string,
  id: string,
  uploads: readonly Upload[],
): Promise<void> {
  await agendaOf(work, meetingId)
  const row = await itemKept(work, meetingId, id, null)
  if (uploads.length === 0) throw invalidField('files', 'form.required')
  for (const {name, bytes} of uploads)
    await storeFile(work, {
      name,
      bytes,
      subject: itemSubject,
      subjectId: id,
      unitId: row.unitId,
      field: 'files',
      ...(row.secrecy === 'open' ? {} : {sealWith: keys}),
    })
  if (row.toldOn !== null) await tellChange(work, row, {kind: 'papers', titleBefore: row.title, titleAfter: row.title})
}

/** Withdraws a paper and tells members who may have read it. `files`: all papers of the item. */
export async function removePaper(
  work: Work,
  {meetingId, id, file}: {meetingId: string; id: string; file: string},
  files: readonly Pick<ShownFile, 'id' | 'name' | 'sealed'>[],
): Promise<void> {
  await agendaOf(work, meetingId)
  const row = await itemKept(work, meetingId, id, null)
  const paper = files.find((each) => each.id === file)
  if (!paper) throw notFound()
  await removeFile(work, file)
  // the name of an encrypted paper is stored nowhere in plain text
  const titleBefore = paper.sealed ? null : paper.name
  if (row.toldOn !== null) await tellChange(work, row, {kind: 'paperWithdrawn', titleBefore, titleAfter: row.title})
}
