// Copies the files attached to answers (to tasks and oversight letters) to their follow-up agenda item as enclosures.
// The copies are kept up to date until the meeting begins.
import type {Tx} from '#core'
import {idsOf, type Keys} from '#lib'
import {copyFiles, type FileTable, fileName, filesOfRecord, filesOfRecords, removeFile} from '#services/files'
import {paperEntriesOf, scansOf} from '#services/from-paper'
import {recordAgendaChange} from '../agenda/agenda-item.actions.ts'
import {itemSubject} from '../agenda/agenda-item.ts'
import {leaveEnclosureGap} from '../agenda/papers.store.ts'
import {letterSubject, shortened, taskSubject} from '../assignment/assignment.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {AgendaItemTable} from '../tables.ts'
import {
  answerCopiesOf,
  deleteAnswerCopy,
  insertAnswerCopy,
  itemsWithIds,
  tasksOfItems,
  unheardFollowUps,
} from './follow-up.store.ts'
import {isDiscreet} from './follow-up.ts'

type AnswerFile = {file: FileTable; prefix: string}

/** Lists the answer files for a follow-up item: the owners' attachments and the scans of answers on paper. */
async function answerFilesOf({db}: Tx, {sourceSubject, sourceId}: AgendaItemTable): Promise<AnswerFile[]> {
  if (sourceId === null) return []
  if (sourceSubject === letterSubject)
    return (await filesOfRecord(db, letterSubject, sourceId)).map((file) => ({file, prefix: ''}))
  const answered = (await tasksOfItems(db, [sourceId])).filter(({outcome}) => outcome !== null)
  const resolutionId = answered[0]?.resolutionId
  if (!resolutionId || (await itemsWithIds(db, [sourceId])).some(isDiscreet)) return []
  const entries = await paperEntriesOf(db, {subject: resolutionSubject, id: resolutionId})
  const files = [
    ...(await filesOfRecord(db, resolutionSubject, resolutionId)),
    ...(await filesOfRecords(db, taskSubject, idsOf(answered))),
  ]
  return answered.flatMap(({id, who}) => {
    const scans = entries.filter(({partId}) => partId === id).flatMap(scansOf)
    // Slashes are replaced, because everything before a slash is stripped from a file name.
    const prefix = shortened(who, 70).replace(/[/\\]/g, '-')
    return files.filter((file) => file.subjectId === id || scans.includes(file.id)).map((file) => ({file, prefix}))
  })
}

/** Notifies members who already have the agenda that a waiting item's attachments changed. */
async function announce(tx: Tx, item: AgendaItemTable, kind: 'papers' | 'paperWithdrawn', titleBefore: string | null) {
  if (item.toldOn !== null && item.state === 'waiting')
    await recordAgendaChange(tx, item, {kind, titleBefore, titleAfter: item.title})
}

async function removeOutdated(tx: Tx, item: AgendaItemTable, answers: readonly AnswerFile[]): Promise<void> {
  const copies = await answerCopiesOf(tx.db, item.sourceId ?? '')
  for (const {id, name, sealed, replacedBy} of await filesOfRecord(tx.db, itemSubject, item.id)) {
    const copy = copies.find(({fileId}) => fileId === id)
    if (!copy || answers.some(({file, prefix}) => file.id === copy.originalId && prefix === copy.prefix)) continue
    await leaveEnclosureGap(tx.db, item.id, id)
    await removeFile(tx, id)
    // If the secretary replaced this copy, the replacement remains as the enclosure.
    if (replacedBy) continue
    await deleteAnswerCopy(tx.db, id)
    await announce(tx, item, 'paperWithdrawn', sealed || item.secrecy !== 'open' ? null : name)
  }
}

async function addMissing(tx: Tx, keys: Keys, item: AgendaItemTable, answers: readonly AnswerFile[]): Promise<void> {
  const settled = (await answerCopiesOf(tx.db, item.sourceId ?? ''))
    .filter(({itemId, currentId}) => itemId === item.id || currentId === null)
    .map(({originalId}) => originalId)
  const own = await filesOfRecord(tx.db, itemSubject, item.id)
  const isAttachedByHand = (file: FileTable) =>
    own.some((each) => each.size === file.size && fileName({keys}, each) === fileName({keys}, file))
  const owner = {subject: itemSubject, subjectId: item.id, unitId: item.unitId, secret: item.secrecy !== 'open'}
  let hasNew = false
  for (const {file, prefix} of answers) {
    if (settled.includes(file.id) || isAttachedByHand(file)) continue
    const [fileId] = await copyFiles(tx, keys, [file], {...owner, prefix: prefix && `${prefix} - `})
    if (!fileId) continue
    await insertAnswerCopy(tx.db, {fileId, itemId: item.id, originalId: file.id, prefix})
    hasNew = true
  }
  if (hasNew) await announce(tx, item, 'papers', item.title)
}

export async function encloseAnswers(tx: Tx, keys: Keys, committeeId: string): Promise<void> {
  for (const item of await unheardFollowUps(tx.db, committeeId)) {
    const answers = item.state === 'waiting' ? await answerFilesOf(tx, item) : []
    await removeOutdated(tx, item, answers)
    if (answers.length > 0) await addMissing(tx, keys, item, answers)
  }
}
