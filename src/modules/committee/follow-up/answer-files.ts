// Copies the files attached to answers (to tasks and oversight letters) to their follow-up agenda item as enclosures.
// The copies are kept up to date until the meeting begins.
import type {Tx} from '#core'
import {type Keys, pluckIds} from '#lib'
import {copyFiles, type FileTable, filesOfRecord, filesOfRecords, readFileName, removeFile} from '#services/files'
import {listPaperEntries, parseScanIds} from '#services/signatures'
import {recordAgendaChange} from '../agenda/agenda-item.actions.ts'
import {agendaItemSubject} from '../agenda/agenda-item.ts'
import {retireEnclosureNumber} from '../agenda/papers.store.ts'
import {oversightLetterSubject, resolutionTaskSubject, truncateToOneLine} from '../assignment/assignment.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {AgendaItemTable} from '../tables.ts'
import {
  deleteCopiedAnswerFile,
  listAgendaItemsByIds,
  listCopiedAnswerFiles,
  listFollowUpsOfUnstartedMeetings,
  listTasksOfAgendaItems,
  recordEnclosureCopiedFromReply,
} from './follow-up.store.ts'
import {hasConfidentialSource} from './follow-up.ts'

type AnswerFile = {file: FileTable; prefix: string}

/**
 * Lists the files to enclose with a follow-up agenda item: the files that were attached to answers to the committee's
 * tasks or letters, and the scans of answers that arrived on paper.
 */
async function listAnswerFiles({db}: Tx, {sourceSubject, sourceId}: AgendaItemTable): Promise<AnswerFile[]> {
  if (sourceId === null) return []
  if (sourceSubject === oversightLetterSubject)
    return (await filesOfRecord(db, oversightLetterSubject, sourceId)).map((file) => ({file, prefix: ''}))
  const answered = (await listTasksOfAgendaItems(db, [sourceId])).filter(({outcome}) => outcome !== null)
  const resolutionId = answered[0]?.resolutionId
  if (!resolutionId || (await listAgendaItemsByIds(db, [sourceId])).some(hasConfidentialSource)) return []
  const entries = await listPaperEntries(db, {subject: resolutionSubject, id: resolutionId})
  const files = [
    ...(await filesOfRecord(db, resolutionSubject, resolutionId)),
    ...(await filesOfRecords(db, resolutionTaskSubject, pluckIds(answered))),
  ]
  return answered.flatMap(({id, who}) => {
    const scans = entries.filter(({partId}) => partId === id).flatMap(parseScanIds)
    // Slashes are replaced, because everything before a slash is stripped from a file name.
    const prefix = truncateToOneLine(who, 70).replace(/[/\\]/g, '-')
    return files.filter((file) => file.subjectId === id || scans.includes(file.id)).map((file) => ({file, prefix}))
  })
}

/**
 * Records that an agenda item's attachments changed, so that the members are notified. This applies only if they were
 * already told about the item and it is still waiting to be discussed.
 */
async function notifyAttachmentChange(
  tx: Tx,
  item: AgendaItemTable,
  kind: 'papers' | 'paperWithdrawn',
  titleBefore: string | null,
) {
  if (item.toldOn !== null && item.state === 'waiting')
    await recordAgendaChange(tx, item, {kind, titleBefore, titleAfter: item.title, isAutomatic: true})
}

async function removeOutdated(tx: Tx, item: AgendaItemTable, answers: readonly AnswerFile[]): Promise<void> {
  const copies = await listCopiedAnswerFiles(tx.db, item.sourceId ?? '')
  for (const {id, name, sealed, replacedBy} of await filesOfRecord(tx.db, agendaItemSubject, item.id)) {
    const copy = copies.find(({fileId}) => fileId === id)
    if (!copy || answers.some(({file, prefix}) => file.id === copy.originalId && prefix === copy.prefix)) continue
    await retireEnclosureNumber(tx.db, item.id, id)
    await removeFile(tx, id)
    // If the secretary had replaced the removed file with another, the agenda item still has that attachment. There is
    // then no withdrawal to announce.
    if (replacedBy) continue
    await deleteCopiedAnswerFile(tx.db, id)
    await notifyAttachmentChange(tx, item, 'paperWithdrawn', sealed || item.secrecy !== 'open' ? null : name)
  }
}

async function addMissing(tx: Tx, keys: Keys, item: AgendaItemTable, answers: readonly AnswerFile[]): Promise<void> {
  const settled = (await listCopiedAnswerFiles(tx.db, item.sourceId ?? ''))
    .filter(({itemId, currentId}) => itemId === item.id || currentId === null)
    .map(({originalId}) => originalId)
  const own = await filesOfRecord(tx.db, agendaItemSubject, item.id)
  const isAttachedByHand = (file: FileTable) =>
    own.some((each) => each.size === file.size && readFileName({keys}, each) === readFileName({keys}, file))
  const owner = {subject: agendaItemSubject, subjectId: item.id, unitId: item.unitId, secret: item.secrecy !== 'open'}
  let hasNew = false
  for (const {file, prefix} of answers) {
    if (settled.includes(file.id) || isAttachedByHand(file)) continue
    const [fileId] = await copyFiles(tx, keys, [file], {...owner, prefix: prefix && `${prefix} - `})
    if (!fileId) continue
    await recordEnclosureCopiedFromReply(tx.db, {fileId, itemId: item.id, originalId: file.id, prefix})
    hasNew = true
  }
  if (hasNew) await notifyAttachmentChange(tx, item, 'papers', item.title)
}

export async function syncAnswerEnclosures(tx: Tx, keys: Keys, committeeId: string): Promise<void> {
  for (const item of await listFollowUpsOfUnstartedMeetings(tx.db, committeeId)) {
    const answers = item.state === 'waiting' ? await listAnswerFiles(tx, item) : []
    await removeOutdated(tx, item, answers)
    if (answers.length > 0) await addMissing(tx, keys, item, answers)
  }
}
