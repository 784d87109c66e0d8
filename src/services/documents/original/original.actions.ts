// Stores the number, the scan and the signer's handwritten changes of an archived document's signed original.

import {type Deps, type Reader, type Tx, yieldToEventLoop} from '#core'
import {orNotFound} from '#lib'
import {storeFile} from '#services/files'
import {
  insertSignature,
  parseScanIds,
  replaceScanIds,
  type SignatureTable,
  scanFileExtensions,
  signatureById,
  updateSignature,
} from '#services/signatures'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {archiveIssuedDocument, type IssueOptions} from '../archive.ts'
import type {DocumentAddress} from '../draft/draft.store.ts'
import {findLastEdition, listDocumentEditions} from '../issued.store.ts'
import type {IssuedDocumentTable} from '../tables.ts'
import type {DocumentAuthorAccess, DocumentTemplate} from '../template.ts'
import {buildEditionSignature} from './archived-signature.ts'
import {printedSignersId, type SignedOriginalScanInput} from './original.fields.ts'
import {findSignedOriginal} from './original.store.ts'

type RegistryNumber = {letter: string | null; signedOn: Day | null}

/** Omitted values stay as they are. `numbered` is written into the document's blank, and a `scan` of null is removed. */
type OriginalChanges = {
  numbered?: RegistryNumber | undefined
  scan?: Upload | null | undefined
  columns?: Partial<SignatureTable>
  reason?: string | null
}

/**
 * Stores the signature on an original, which may be new, and records the event in the history of `record`. A replaced or
 * removed scan is no longer shown, but stays stored until its record is destroyed.
 */
export async function saveSignedOriginal(
  tx: Tx,
  {keys}: Deps,
  signature: SignatureTable,
  record: DocumentAuthorAccess['record'],
  {numbered, scan, columns, reason}: OriginalChanges,
): Promise<void> {
  const owner = {subject: signature.subject, subjectId: signature.subjectId, unitId: record.unitId}
  const added = scan ? [await storeFile(tx, {...scan, ...owner, kinds: scanFileExtensions, sealWith: keys})] : []
  const wrongScans = scan === undefined ? [] : parseScanIds(signature)
  const changes = {
    ...columns,
    ...(numbered && {paperNumber: numbered.letter, doneOn: numbered.signedOn, fillsBlank: 1}),
    scans: await replaceScanIds(tx, signature, {added, wrongScans}),
  }
  const isStored = (await signatureById(tx.db, signature.id)) !== undefined
  await (isStored ? updateSignature(tx.db, signature, changes) : insertSignature(tx.db, {...signature, ...changes}))
  // The note of the signer's handwritten changes may quote restricted values, so the audit event records only whether
  // such a note exists.
  const payload = ({fillsBlank, closingOn, closingCount, closingAmount, ...row}: SignatureTable) => ({
    letter: fillsBlank ? row.paperNumber : null,
    signedOn: fillsBlank ? row.doneOn : null,
    fileId: parseScanIds(row)[0] ?? null,
    changedBySigner: row.signerChanges !== null,
    ...(columns && 'closingOn' in columns && {closingOn, closingCount, closingAmount}),
  })
  const isCorrected = isStored && Object.values(payload(signature)).some(Boolean)
  tx.record({
    type: isCorrected ? 'documents.original.corrected' : 'documents.original.recorded',
    ...record,
    ...(isCorrected && {before: payload(signature)}),
    after: payload({...signature, ...changes}),
    ...(reason && {reason}),
  })
}

/** Returns the signature on an edition's original, or builds it from the edition if none is recorded yet. */
export const loadEditionSignature = async (tx: Tx, row: IssuedDocumentTable, unitId: string | null) =>
  (await findSignedOriginal(tx.db, row.id))?.signature ?? buildEditionSignature(tx, row, unitId)

type RecordDocument = DocumentAddress & {record: DocumentAuthorAccess['record']}

/**
 * Attaches the scan of the signed original, and any note of the signer's handwritten changes, to a document's latest
 * archived edition. Both come from `signedOriginalFields`, and an empty field keeps the stored value. Pass the registry
 * number in `numbered` if the record does not store it. Call this after `archiveIssuedDocument` and after checking the
 * permission.
 */
export async function attachSignedOriginal(
  tx: Tx,
  deps: Deps,
  {kind, subjectId, record}: RecordDocument,
  {scan, signerChanges, numbered}: SignedOriginalScanInput & {numbered?: RegistryNumber},
): Promise<void> {
  if (!scan && !signerChanges && !numbered?.letter) return
  const signature = await loadEditionSignature(
    tx,
    orNotFound(await findLastEdition(tx.db, kind, subjectId)),
    record.unitId,
  )
  if (!scan && !numbered?.letter && signerChanges === signature.signerChanges) return
  await saveSignedOriginal(tx, deps, signature, record, {
    scan: scan ?? undefined,
    numbered: numbered?.letter ? numbered : undefined,
    columns: signerChanges ? {signerChanges} : {},
  })
}

type SignedDocument = Omit<RecordDocument, 'kind'> & Omit<IssueOptions, 'signerId' | 'signedFor'>

/**
 * Archives a document and records its signature as the form for the signed paper states it: the signer, the scan and the
 * signer's changes. The calling code must have checked the permission.
 * @throws Refusal invalid if the signer had no authority on the document's date
 */
export async function archiveSignedDocument(
  tx: Tx,
  deps: Deps,
  template: DocumentTemplate,
  {subjectId, record, ...issued}: SignedDocument,
  signed: SignedOriginalScanInput & {numbered?: RegistryNumber},
): Promise<void> {
  // Without a scan or handwritten changes, the form may be issuing a document that is still to be printed and signed.
  if (signed.scan || signed.signerChanges) tx.recordsSignedPaper()
  // One form can record dozens of letters.
  await yieldToEventLoop()
  const signerId = signed.signer === printedSignersId ? null : signed.signer
  await archiveIssuedDocument(tx, deps, template, subjectId, {...issued, signerId, signedFor: record})
  await attachSignedOriginal(tx, deps, {kind: template.name, subjectId, record}, signed)
}

/** Returns the changes that the signer made by hand to a document's latest edition. Only its authors may read them. */
export async function findSignerChanges(db: Reader, kind: string, subjectId: string): Promise<string | null> {
  const last = (await listDocumentEditions(db, kind, subjectId)).at(-1)
  return (last && (await findSignedOriginal(db, last.id)))?.signerChanges ?? null
}
