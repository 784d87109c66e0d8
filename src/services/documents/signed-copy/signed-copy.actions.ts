import type {Caller, Deps, Reader, Tx} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {saveOriginal} from '../original/original.actions.ts'
import {editableDocuments} from '../wording/editable.ts'
import {insertSignedCopy, signedCopiesOf} from './signed-copy.store.ts'

type DocumentAddress = {name: string; subjectId: string}
type CopyAddress = DocumentAddress & {edition: number}
type CopyInput = {letter: string | null; signedOn: Day; scan: Upload | null}

/** Loads the signed copies of a document for one of its authors. @throws Refusal not-found, forbidden */
export async function loadSignedCopies(deps: Deps, db: Reader, caller: Caller, {name, subjectId}: DocumentAddress) {
  const document = (await editableDocuments(deps)).find((each) => each.name === name)
  if (!document?.isNeverArchived) throw notFound()
  const {record, href} = await document.requireAuthor(deps, db, caller, subjectId)
  return {name, subjectId, record, href, copies: await signedCopiesOf(db, name, subjectId)}
}

/** @throws Refusal not-found, forbidden */
export async function loadSignedCopy(deps: Deps, db: Reader, caller: Caller, address: CopyAddress) {
  const document = await loadSignedCopies(deps, db, caller, address)
  return {...document, ...orNotFound(document.copies.find(({edition}) => edition === address.edition))}
}

/** @throws Refusal not-found, forbidden, invalid */
export async function addSignedCopy(tx: Tx, deps: Deps, address: DocumentAddress, input: CopyInput): Promise<void> {
  const {name, subjectId, record} = await loadSignedCopies(deps, tx.db, tx.caller, address)
  const {letter, signedOn, scan} = input
  const id = await insertSignedCopy(tx, name, subjectId, signedOn)
  await saveOriginal(tx, deps, id, record, {scan, numbered: {letter, signedOn}})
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
  const {letter, signedOn, scan, reason} = input
  const changes = input.withdraw
    ? {removeScan: true, numbered: {letter: null, signedOn: null}}
    : {scan, numbered: {letter, signedOn}}
  await saveOriginal(tx, deps, id, record, {...changes, reason})
}
