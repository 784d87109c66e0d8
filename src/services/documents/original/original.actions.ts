import type {Deps, Tx} from '#core'
import {orNotFound} from '#lib'
import {storeFile} from '#services/files'
import type {Day} from '#thai'
import {archiveIssuedDocument, type IssueOptions} from '../archive.ts'
import {listDocumentEditions} from '../issued.store.ts'
import type {ClosingBalance} from '../tables.ts'
import type {DocumentAuthorAccess, DocumentTemplate} from '../template.ts'
import {type SignedOriginalScanInput, scanFileExtensions} from './original.fields.ts'
import {findSignedOriginal, insertSignedOriginal, updateSignedOriginal} from './original.store.ts'

export type RegistryNumber = {letter: string | null; signedOn: Day | null}
export type SignedOriginalChanges = SignedOriginalScanInput & {
  numbered?: RegistryNumber
  balance?: ClosingBalance | undefined
  removeScan?: boolean
  reason?: string | null
}

/**
 * Creates or updates the details of a signed original and records the audit event. A replaced or removed scan is no
 * longer shown, but stays stored until its record is destroyed.
 */
export async function saveSignedOriginal(
  tx: Tx,
  {keys}: Deps,
  id: string,
  record: DocumentAuthorAccess['record'],
  changes: SignedOriginalChanges,
) {
  const {scan, signerChanges = null, numbered, balance, removeScan, reason} = changes
  const before = await findSignedOriginal(tx.db, id)
  const place = {subject: 'IssuedPaper', subjectId: id, unitId: record.unitId}
  const newFileId = scan && (await storeFile(tx, {...scan, ...place, kinds: scanFileExtensions, sealWith: keys}))
  const fileId = newFileId ?? (removeScan ? null : (before?.fileId ?? null))
  const {letter = null, signedOn = null} = numbered ?? before ?? {}
  const row = {id, letter, signedOn, signerChanges, fileId, ...balance, version: (before?.version ?? 0) + 1}
  await (before ? updateSignedOriginal(tx.db, row) : insertSignedOriginal(tx.db, row))
  // The note of the signer's handwritten changes may quote restricted values, so the audit event records only whether
  // such a note exists.
  const payload = ({letter, signedOn, fileId, signerChanges, closingOn, closingCount, closingAmount}: typeof row) => ({
    letter,
    signedOn,
    fileId,
    changedBySigner: signerChanges !== null,
    ...(balance && {closingOn, closingCount, closingAmount}),
  })
  tx.record({
    type: before ? 'documents.original.corrected' : 'documents.original.recorded',
    ...record,
    ...(before && {before: payload(before)}),
    after: payload(row),
    ...(reason && {reason}),
  })
}

/**
 * Attaches the scan of the signed original, and any note of the signer's handwritten changes, to a document's latest
 * archived edition. Both come from `signedOriginalFields`, and an empty field keeps the stored value. Pass the registry
 * number in `numbered` if the record does not store it. Call this after `archiveIssuedDocument` and after checking the
 * permission.
 */
export async function attachSignedOriginal(
  tx: Tx,
  deps: Deps,
  {kind, subjectId, record}: {kind: string; subjectId: string; record: DocumentAuthorAccess['record']},
  {scan, signerChanges, numbered}: SignedOriginalScanInput & {numbered?: RegistryNumber},
): Promise<void> {
  if (!scan && !signerChanges && !numbered?.letter) return
  const {id} = orNotFound((await listDocumentEditions(tx.db, kind, subjectId)).at(-1))
  const stored = (await findSignedOriginal(tx.db, id))?.signerChanges
  if (!scan && !numbered?.letter && signerChanges === stored) return
  await saveSignedOriginal(tx, deps, id, record, {
    scan,
    signerChanges: signerChanges ?? stored,
    ...(numbered?.letter && {numbered}),
  })
}

type SignedDocument = {subjectId: string; record: DocumentAuthorAccess['record']} & Omit<
  IssueOptions,
  'signerId' | 'isSignedOnPaper'
>

/**
 * Archives a document with what the form for the signed paper states: its signer, its scan and the signer's changes.
 * The calling code must have checked the permission.
 * @throws Refusal invalid if the signer had no authority on the document's date
 */
export async function archiveSignedDocument(
  tx: Tx,
  deps: Deps,
  template: DocumentTemplate,
  {subjectId, record, ...issued}: SignedDocument,
  signed: SignedOriginalScanInput & {numbered?: RegistryNumber},
): Promise<void> {
  await archiveIssuedDocument(tx, deps, template, subjectId, {
    ...issued,
    signerId: signed.signerId,
    isSignedOnPaper: true,
  })
  await attachSignedOriginal(tx, deps, {kind: template.name, subjectId, record}, signed)
}
