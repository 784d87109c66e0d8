// Keeps attachments in step with their agenda item: copies them when the item is added or carried over, and encrypts
// them when it becomes secret. An upgrade job repairs data from older versions of Mukda, which neither carried over nor
// encrypted existing attachments.
import {type RecordedEvent, type Tx, transact} from '#core'
import type {Keys} from '#lib'
import {copyFiles, encryptRecordFiles, filesOfRecord, listLatestFileVersions, readFileName} from '#services/files'
import type {JobRunner} from '#services/jobs'
import {listOpenCommittees} from '../committee/committee.store.ts'
import {syncAnswerEnclosures} from '../follow-up/answer-files.ts'
import {listCopiedAnswerFiles} from '../follow-up/follow-up.store.ts'
import {propagateOrderSecrecy} from '../offer/secret-order.ts'
import type {AgendaItemTable} from '../tables.ts'
import {recordAgendaChange} from './agenda-item.actions.ts'
import {agendaItems} from './agenda-item.store.ts'
import {agendaItemSubject} from './agenda-item.ts'
import {carryOverNotesAndQuestions} from './carry-over.ts'
import {
  agendaItemById,
  eraseWithdrawnFileNames,
  findAgendaProposalWithFiles,
  hasWithdrawnFileNames,
  listCarryOverPredecessors,
  listPendingCarriedOverItems,
  listSecretAgendaItemIds,
  wereAttachmentsCarriedOver,
} from './papers.store.ts'

const toFileOwner = ({id, unitId, secrecy}: AgendaItemTable) => ({
  subject: agendaItemSubject,
  subjectId: id,
  unitId,
  secret: secrecy !== 'open',
})

/**
 * Encrypts the attachments of a secret agenda item. If the item was carried over from earlier meetings, its attachments
 * from those meetings are encrypted too.
 */
async function sealAttachments(tx: Tx, keys: Keys, item: AgendaItemTable): Promise<void> {
  if (item.secrecy === 'open') return
  for (const each of [item, ...(await listCarryOverPredecessors(tx.db, item))]) {
    await encryptRecordFiles(tx, keys, toFileOwner(each))
    if (!(await hasWithdrawnFileNames(tx.db, each.id))) continue
    await eraseWithdrawnFileNames(tx.db, each.id)
    agendaItems.tell(tx, each, 'paper-names-erased')
  }
}

/**
 * Copies attachments to an agenda item from the earlier item that it continues, unless this was done before. If the
 * earlier item was itself carried over without its attachments, they are taken from the item before that. Files that a
 * user has already attached again are skipped.
 * @returns whether any file was copied
 */
async function carryAttachments(tx: Tx, keys: Keys, item: AgendaItemTable): Promise<boolean> {
  if (await wereAttachmentsCarriedOver(tx.db, item.id)) return false
  const own = await filesOfRecord(tx.db, agendaItemSubject, item.id)
  const fileKey = (file: (typeof own)[number]) => `${file.size} ${readFileName({keys}, file)}`
  const missing: typeof own = []
  // Do not carry over attachments that were copied from responses to the committee's tasks and letters. A response may
  // have changed since, so its files are copied again from the response itself.
  const ofAnswers = (await listCopiedAnswerFiles(tx.db, item.sourceId ?? '')).map(({fileId}) => fileId)
  for (const {id} of await listCarryOverPredecessors(tx.db, item)) {
    const attachments = listLatestFileVersions(await filesOfRecord(tx.db, agendaItemSubject, id))
    const known = new Set([...own, ...missing].map(fileKey))
    missing.unshift(...attachments.filter((file) => !known.has(fileKey(file)) && !ofAnswers.includes(file.id)))
    if (await wereAttachmentsCarriedOver(tx.db, id)) break
  }
  if (missing.length === 0) return false
  await copyFiles(tx, keys, missing, toFileOwner(item))
  agendaItems.tell(tx, item, 'papers-carried')
  return true
}

/**
 * When a record that was proposed for a meeting becomes an agenda item, copies the record's attachments to the item.
 * Files attached after the proposal are skipped, because nobody chose to send them to the committee.
 */
async function copyOfferedFiles(tx: Tx, keys: Keys, item: AgendaItemTable): Promise<void> {
  const offer = item.sourceId !== null && (await findAgendaProposalWithFiles(tx.db, item))
  if (!offer) return
  const files = await filesOfRecord(tx.db, offer.subject, offer.subjectId)
  const offered = files.filter(({storedAt}) => storedAt <= offer.recordedAt)
  await copyFiles(tx, keys, offered, toFileOwner(item))
}

const handlersByEventType: Record<string, (tx: Tx, keys: Keys, item: AgendaItemTable) => Promise<unknown>> = {
  'committee.agenda-item.added': copyOfferedFiles,
  'committee.agenda-item.carried-over': carryAttachments,
  'committee.agenda-item.changed': sealAttachments,
}

/**
 * Creates the event listener that keeps an agenda item's attachments up to date. It copies them when an item is added
 * or carried over, and encrypts them if a change makes the item secret. It runs in the same transaction as the change,
 * whichever code made it.
 */
export const syncAgendaAttachments =
  ({keys}: {keys: Keys}) =>
  async (tx: Tx, events: readonly RecordedEvent[]): Promise<void> => {
    for (const {type, subjectId} of events)
      await handlersByEventType[type]?.(tx, keys, await agendaItemById(tx.db, subjectId))
    await tx.flush()
  }

export const repairLegacyAgendaAttachments: JobRunner = async (deps, {caller, signal}) => {
  await transact(deps, caller, (tx) => propagateOrderSecrecy(tx, null))
  for (const {id} of await listSecretAgendaItemIds(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => sealAttachments(tx, deps.keys, await agendaItems.locked(tx, id, null)))
  }
  for (const {id} of await listPendingCarriedOverItems(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => {
      const item = await agendaItems.locked(tx, id, null)
      if ((await carryAttachments(tx, deps.keys, item)) && item.toldOn !== null)
        await recordAgendaChange(tx, item, {kind: 'papers', titleBefore: item.title, titleAfter: item.title})
      for (const earlier of await listCarryOverPredecessors(tx.db, item))
        if (await carryOverNotesAndQuestions(tx, earlier.id, id, 'open')) agendaItems.tell(tx, item, 'notes-carried')
    })
  }
  for (const {id} of await listOpenCommittees(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, (tx) => syncAnswerEnclosures(tx, deps.keys, id))
  }
  return {}
}
