import type {Caller, Deps, Reader, Tx} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {storeFile} from '#services/files'
import type {Day} from '#thai'
import {listDocumentEditions, loadDocumentEdition} from '../issued.store.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import type {ClosingBalance} from '../tables.ts'
import {type DocumentAuthorAccess, loadDocumentTemplates} from '../template.ts'
import {type SignedOriginalScanInput, scanFileExtensions} from './original.fields.ts'
import {findSignedOriginal, insertSignedOriginal, replaceScan, updateSignedOriginal} from './original.store.ts'
import {canOpenEditionScan, hasBlankNumber} from './original.ts'

type RegistryNumber = {letter: string | null; signedOn: Day | null}
type Changes = SignedOriginalScanInput & {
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
  changes: Changes,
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

export type DocumentEditionRef = {kind: string; subjectId: string; edition: number}
export type ArchivedEdition = Awaited<ReturnType<typeof loadEditionForAuthor>>

/**
 * Loads an archived edition with its signed original, for an author of the document.
 * @throws Refusal not-found, forbidden
 */
export async function loadEditionForAuthor(deps: Deps, db: Reader, caller: Caller, address: DocumentEditionRef) {
  const {kind, subjectId, edition} = address
  const template = (await loadDocumentTemplates(deps)).find(({name}) => name === kind)
  if (!template?.requireAuthor) throw notFound()
  const author = await template.requireAuthor(deps, db, caller, subjectId)
  const editions = await listDocumentEditions(db, kind, subjectId)
  if (!editions.some((each) => each.edition === edition)) throw notFound()
  const row = await loadDocumentEdition(db, kind, subjectId, edition)
  if (!canOpenEditionScan(template, row, author)) throw notFound()
  const isLast = editions.at(-1)?.edition === edition
  const isNumberOpen = template.hasReplaceableNumber || hasBlankNumber(parseDocumentHtml(row.sheet))
  const takesNumber = isNumberOpen && (isLast || !template.recordNumber)
  return {...address, ...author, template, row, takesNumber, original: await findSignedOriginal(db, row.id)}
}

/** Records or corrects the signed original of an archived edition. @throws Refusal not-found, forbidden, conflict */
export async function recordSignedOriginal(
  tx: Tx,
  deps: Deps,
  address: DocumentEditionRef,
  {letter, signedOn, version, ...changes}: Changes & RegistryNumber & {version: number},
): Promise<void> {
  const {template, row, record, original, takesNumber} = await loadEditionForAuthor(deps, tx.db, tx.caller, address)
  if (version !== (original?.version ?? 0)) throw conflict('refusal.changed')
  const forRecord = takesNumber && template.recordNumber && letter && signedOn ? {letter, signedOn} : null
  const saved = forRecord
    ? {...changes, signerChanges: changes.signerChanges ?? original?.signerChanges}
    : {...changes, numbered: {letter, signedOn: letter && signedOn}}
  if (!forRecord || original || saved.scan || saved.signerChanges)
    await saveSignedOriginal(tx, deps, row.id, record, saved)
  if (original?.fileId && (changes.scan || changes.removeScan))
    await replaceScan(tx.db, original.fileId, (await findSignedOriginal(tx.db, row.id))?.fileId ?? null)
  // Record the registry number last, because doing so archives a new edition. That edition inherits the scan saved
  // above, so both editions have it.
  if (forRecord) await template.recordNumber?.(tx, deps, address.subjectId, forRecord)
}
