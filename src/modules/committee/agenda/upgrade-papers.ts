// Papers follow their item: onto the agenda, to the next meeting, and under encryption when it becomes secret.
// Earlier versions left papers plain when an item became secret, and behind when it was carried over.
import {type Recorded, type Tx, transact} from '#core'
import type {Keys} from '#lib'
import {copyFiles, currentFiles, fileName, filesOfRecord, sealFiles} from '#services/files'
import type {JobRunner} from '#services/jobs'
import {openCommittees} from '../committee/committee.store.ts'
import {encloseAnswers} from '../follow-up/answer-files.ts'
import {answerCopiesOf} from '../follow-up/follow-up.store.ts'
import {followSecretOrders} from '../offer/secret-order.ts'
import type {AgendaItemTable} from '../tables.ts'
import {recordAgendaChange} from './agenda-item.actions.ts'
import {items} from './agenda-item.store.ts'
import {itemSubject} from './agenda-item.ts'
import {carryNotesAndQuestions} from './carry-over.ts'
import {
  carriedAhead,
  earlierItems,
  forgetWithdrawnNames,
  gotEarlierAttachments,
  hasWithdrawnNames,
  itemById,
  offerWithFiles,
  secretItemIds,
} from './papers.store.ts'

const ownerOf = ({id, unitId, secrecy}: AgendaItemTable) => ({
  subject: itemSubject,
  subjectId: id,
  unitId,
  secret: secrecy !== 'open',
})

/** Encrypts the papers of a secret item, also where they lie with the items that it was carried over from. */
async function sealAttachments(tx: Tx, keys: Keys, item: AgendaItemTable): Promise<void> {
  if (item.secrecy === 'open') return
  for (const each of [item, ...(await earlierItems(tx.db, item))]) {
    await sealFiles(tx, keys, ownerOf(each))
    if (!(await hasWithdrawnNames(tx.db, each.id))) continue
    await forgetWithdrawnNames(tx.db, each.id)
    items.tell(tx, each, 'paper-names-erased')
  }
}

/**
 * Gives a carried item the papers of its matter, once. It looks further back where an earlier item never got them, and
 * leaves out what somebody has attached again by hand. @returns whether there were any to copy
 */
async function carryAttachments(tx: Tx, keys: Keys, item: AgendaItemTable): Promise<boolean> {
  if (await gotEarlierAttachments(tx.db, item.id)) return false
  const own = await filesOfRecord(tx.db, itemSubject, item.id)
  const signOf = (file: (typeof own)[number]) => `${file.size} ${fileName({keys}, file)}`
  const missing: typeof own = []
  // the files of answers come from the answers, which may have changed since
  const ofAnswers = (await answerCopiesOf(tx.db, item.sourceId ?? '')).map(({fileId}) => fileId)
  for (const {id} of await earlierItems(tx.db, item)) {
    const attachments = currentFiles(await filesOfRecord(tx.db, itemSubject, id))
    const known = new Set([...own, ...missing].map(signOf))
    missing.unshift(...attachments.filter((file) => !known.has(signOf(file)) && !ofAnswers.includes(file.id)))
    if (await gotEarlierAttachments(tx.db, id)) break
  }
  if (missing.length === 0) return false
  await copyFiles(tx, keys, missing, ownerOf(item))
  items.tell(tx, item, 'papers-carried')
  return true
}

/** What was attached to the record after it was offered stays there, because nobody chose to send it. */
async function bringOfferedFiles(tx: Tx, keys: Keys, item: AgendaItemTable): Promise<void> {
  const offer = item.sourceId !== null && (await offerWithFiles(tx.db, item))
  if (!offer) return
  const files = await filesOfRecord(tx.db, offer.subject, offer.subjectId)
  const offered = files.filter(({storedAt}) => storedAt <= offer.recordedAt)
  await copyFiles(tx, keys, offered, ownerOf(item))
}

const steps: Record<string, (tx: Tx, keys: Keys, item: AgendaItemTable) => Promise<unknown>> = {
  'committee.agenda-item.added': bringOfferedFiles,
  'committee.agenda-item.carried-over': carryAttachments,
  'committee.agenda-item.changed': sealAttachments,
}

/** A listener, so that it runs in the same transaction by whichever way an item was added, carried over or changed. */
export const followAttachments =
  ({keys}: {keys: Keys}) =>
  async (tx: Tx, events: readonly Recorded[]): Promise<void> => {
    for (const {type, subjectId} of events) await steps[type]?.(tx, keys, await itemById(tx.db, subjectId))
    await tx.flush()
  }

export const upgradeAttachments: JobRunner = async (deps, {caller, signal}) => {
  await transact(deps, caller, (tx) => followSecretOrders(tx, null))
  for (const {id} of await secretItemIds(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => sealAttachments(tx, deps.keys, await items.locked(tx, id, null)))
  }
  for (const {id} of await carriedAhead(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => {
      const item = await items.locked(tx, id, null)
      if ((await carryAttachments(tx, deps.keys, item)) && item.toldOn !== null)
        await recordAgendaChange(tx, item, {kind: 'papers', titleBefore: item.title, titleAfter: item.title})
      for (const earlier of await earlierItems(tx.db, item))
        if (await carryNotesAndQuestions(tx, earlier.id, id, 'open')) items.tell(tx, item, 'notes-carried')
    })
  }
  for (const {id} of await openCommittees(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, (tx) => encloseAnswers(tx, deps.keys, id))
  }
  return {}
}
