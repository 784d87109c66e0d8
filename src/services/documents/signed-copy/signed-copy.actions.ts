import type {Caller, Deps, Reader, Tx} from '#core'
import {conflict, newId, notFound, orNotFound} from '#lib'
import {bangkokDay, type Day} from '#thai'
import type {Upload} from '#web'
import {saveSignedOriginal} from '../original/original.actions.ts'
import type {ClosingBalance} from '../tables.ts'
import {listEditableDocuments} from '../wording/editable.ts'
import {findCustomWording, insertWording} from '../wording/wording.store.ts'
import {insertSignedCopy, listSignedCopies} from './signed-copy.store.ts'

type DocumentAddress = {name: string; subjectId: string}
type CopyAddress = DocumentAddress & {edition: number}
type CopyInput = {
  letter: string | null
  signedOn: Day
  scan: Upload | null
  signerChanges: string | null
  balance: ClosingBalance | undefined
}

/** Loads the signed copies of a document for one of its authors. @throws Refusal not-found, forbidden */
export async function loadSignedCopies(deps: Deps, db: Reader, caller: Caller, {name, subjectId}: DocumentAddress) {
  const document = (await listEditableDocuments(deps)).find((each) => each.name === name)
  if (!document?.isNeverArchived) throw notFound()
  const {record, href} = await document.requireAuthor(deps, db, caller, subjectId)
  const {recurringKind, template} = document
  return {name, subjectId, record, href, recurringKind, template, copies: await listSignedCopies(db, name, subjectId)}
}

/**
 * Loads one signed copy of a document for one of its authors.
 * @throws Refusal not-found, forbidden
 */
export async function loadSignedCopy(deps: Deps, db: Reader, caller: Caller, address: CopyAddress) {
  const document = await loadSignedCopies(deps, db, caller, address)
  return {...document, ...orNotFound(document.copies.find(({edition}) => edition === address.edition))}
}

/**
 * Records that a printout of a document was signed. For a recurring report, any custom wording is then reset, so that
 * the next report starts from the unit's default wording.
 * @throws Refusal not-found, forbidden, invalid
 */
export async function addSignedCopy(
  tx: Tx,
  deps: Deps,
  address: DocumentAddress,
  input: CopyInput & {period: string | null},
): Promise<void> {
  const {name, subjectId, record, recurringKind} = await loadSignedCopies(deps, tx.db, tx.caller, address)
  const {letter, signedOn, scan, signerChanges, balance} = input
  const id = await insertSignedCopy(tx, name, subjectId, input)
  await saveSignedOriginal(tx, deps, id, record, {scan, signerChanges, balance, numbered: {letter, signedOn}})
  const own = recurringKind && (await findCustomWording(tx.db, recurringKind, subjectId))
  // Recording a signed copy normally clears the document's custom wording. Wording saved after the signing date is
  // kept, because it is meant for the next copy.
  if (!own || signedOn < bangkokDay(own.recordedAt)) return
  const ended = {wording: null, urgency: null, recordedAt: tx.now, recordedByName: tx.actor.name}
  await insertWording(tx.db, {...own, ...ended, id: newId()})
  tx.record({type: 'documents.wording.changed', ...record, after: {contentHash: null}})
}

/** Corrects a signed copy, or withdraws one that was recorded by mistake. @throws Refusal not-found, forbidden, conflict */
export async function correctSignedCopy(
  tx: Tx,
  deps: Deps,
  address: CopyAddress,
  input: CopyInput & {withdraw: boolean; reason: string; version: number},
): Promise<void> {
  const {id, record, version} = await loadSignedCopy(deps, tx.db, tx.caller, address)
  if (input.version !== version) throw conflict('refusal.changed')
  const {letter, signedOn, scan, signerChanges, balance, reason} = input
  const changes = input.withdraw
    ? {removeScan: true, numbered: {letter: null, signedOn: null}}
    : {scan, signerChanges, balance, numbered: {letter, signedOn}}
  await saveSignedOriginal(tx, deps, id, record, {...changes, reason})
}
