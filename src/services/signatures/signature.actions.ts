// Records signatures from paper, and withdraws them when their records are withdrawn.
import {type Alert, type Deps, recordKinds, type Tx} from '#core'
import {conflict, invalidField, pluckIds} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {scanFileExtensions} from './signature.fields.ts'
import {
  buildSignature,
  findLatestPaperEntry,
  insertSignature,
  listPaperEntries,
  listPaperSignatures,
  updateSignature,
} from './signature.store.ts'
import {buildSignatureEvent, loadSignatureHandler, type PaperEntryTarget, parseScanIds} from './signature.ts'
import type {StatedSigner} from './signer/signature-block.ts'
import type {DatedSignature, PaperDocumentDetails, SignatureTable} from './tables.ts'
import {pickBlock, type SignerOptions, verifySignature} from './verification.actions.ts'

/**
 * Converts a document's details to audit event fields. The fields are prefixed, because the event appears in the
 * history of a record that may have its own `signer`.
 */
export const toPaperEventFields = ({
  doneOn,
  paperNumber,
  signer,
}: Pick<SignatureTable, keyof PaperDocumentDetails>) => ({
  paperDay: doneOn,
  paperNumber,
  paperSigner: signer,
})

/**
 * Asserts that the date on which an action was done on paper is today or earlier.
 * @throws Refusal invalid at `doneOn`
 */
export function assertActionDateNotInFuture(tx: Tx, doneOn: Day): void {
  if (doneOn > tx.today) throw invalidField('doneOn', 'paperRecord.problem.notYet')
}

/** Stores uploaded scans as files of a signature's record, encrypted if the record is secret, and returns their IDs. */
export async function storeRecordScans(tx: Tx, deps: Deps, signature: SignatureTable, uploads: readonly Upload[]) {
  const {subject, subjectId, unitId} = signature
  if (uploads.length === 0) return []
  const isSecret = await recordKinds(deps).get(subject)?.isSecret?.({db: tx.db, modules: deps.modules}, subjectId)
  const owner = {subject, subjectId, unitId, kinds: scanFileExtensions, ...(isSecret && {sealWith: deps.keys})}
  return Array.fromAsync(uploads, ({name, content, field}) => storeFile(tx, {...owner, name, content, field}))
}

/** A paper as a form states it. `scans` is omitted if the record stores the scan and shows the signature itself. */
type StatedPaper = PaperDocumentDetails & StatedSigner & {scans?: readonly Upload[]}

/**
 * Records a signature that was made on paper, and stores its scans. The calling module checks the permission and writes
 * the date into its own record, in the same transaction. If a paper concerns several records, the first owns the scans.
 * @returns the paper with the ID of its signature, which `submitForApproval` takes as `earlier`
 * @throws Refusal invalid for a future date, an unauthorised signer, or a file that is not a scan
 */
export async function recordSignature<Paper extends StatedPaper>(
  tx: Tx,
  deps: Deps,
  act: string,
  on: PaperEntryTarget | PaperEntryTarget[],
  paper: Paper,
  options?: SignerOptions,
): Promise<Paper & {signatureId: string}> {
  const {doneOn, paperNumber, signer} = paper
  tx.recordsSignedPaper()
  const source = paper.scans ? 'entry' : 'paper'
  if (paper.scans) assertActionDateNotInFuture(tx, doneOn)
  const {subject} = await loadSignatureHandler(deps.modules, act)
  let first: SignatureTable | undefined
  for (const {subjectId, unitId, partId = null} of [on].flat()) {
    const stated = buildSignature(tx, {act, subject, subjectId, partId, unitId, source, doneOn, paperNumber, signer})
    const row = {...stated, ...(await verifySignature(tx, deps, {...paper, ...stated}, options))}
    first ??= {...row, scans: JSON.stringify(await storeRecordScans(tx, deps, row, paper.scans ?? []))}
    await insertSignature(tx.db, {...row, scans: first.scans})
    if (paper.scans) tx.record({...buildSignatureEvent('made', row), after: toPaperEventFields(row)})
    else if (doneOn < tx.today) tx.record({...buildSignatureEvent('late', row), after: {paperDay: doneOn}})
  }
  return {...paper, signatureId: first?.id ?? ''}
}

type EntryReplacement = {
  label: string
  reason: string
  facts: NonNullable<SignerOptions['facts']>
  alert: Alert | undefined
}

/**
 * Called after correcting the text typed in from a signed paper document. Withdraws the document's entry and creates a
 * new one with the same scans. The signature checks and the auditors' list then treat it as if the user had withdrawn
 * and re-entered it.
 * @returns the new signature's ID
 * @throws Refusal conflict; invalid
 */
export async function replacePaperEntry(tx: Tx, deps: Deps, entry: DatedSignature, again: EntryReplacement) {
  const {label, reason, facts, alert} = again
  const fileIds = parseScanIds(entry)
  if (fileIds.length === 0) throw conflict('paperRecord.problem.scanFirst')
  await updateSignature(tx.db, entry, {withdrawnOn: tx.today})
  const next = buildSignature(tx, entry)
  const options = {field: '', label, fileIds, facts: [{label: 'paperRecord.field.reason', value: reason}, ...facts]}
  await insertSignature(tx.db, {...next, ...(await verifySignature(tx, deps, next, options)), ...pickBlock(entry)})
  tx.record({
    ...buildSignatureEvent('corrected', next),
    after: toPaperEventFields(next),
    reason,
    ...(alert && {alert}),
  })
  return next.id
}

/** Withdraws the signatures that a record shows itself. Call it when such a signature is retracted or corrected. */
export async function withdrawSignatures(tx: Tx, {subjectId, partId}: Omit<PaperEntryTarget, 'unitId'>): Promise<void> {
  for (const entry of await listPaperSignatures(tx.db, [subjectId]))
    if (entry.source === 'paper' && (partId === undefined || entry.partId === partId))
      await updateSignature(tx.db, entry, {withdrawnOn: tx.today})
}

export type ScanRemovalInput = {wrongScans: readonly string[]; reason: string | null}

/** Deletes files of a record that were attached by mistake. The caller checks the permission. @throws Refusal invalid */
export async function removeScans(tx: Tx, subject: string, subjectId: string, {wrongScans, reason}: ScanRemovalInput) {
  if (wrongScans.length === 0) return
  if (reason === null) throw invalidField('reason', 'paperRecord.problem.reason')
  const own = pluckIds(await filesOfRecord(tx.db, subject, subjectId))
  if (!wrongScans.every((id) => own.includes(id))) throw invalidField('wrongScans', 'form.choiceUnknown')
  for (const id of new Set(wrongScans)) await removeFile(tx, id, reason)
}

export async function markPaperEntryWithdrawn(tx: Tx, entry: DatedSignature, reason: string): Promise<void> {
  await updateSignature(tx.db, entry, {withdrawnOn: tx.today})
  tx.record({...buildSignatureEvent('withdrawn', entry), before: toPaperEventFields(entry), reason})
}

type WithdrawalTarget = {act?: string; subject: string; id: string; partId?: string}

/**
 * Withdraws the entries recorded from paper for a record or one of its parts. A module calls this when it withdraws
 * that record or part as a mistake.
 */
export async function withdrawPaperEntries(
  tx: Tx,
  {subject, id, partId, act}: WithdrawalTarget,
  reason: string,
): Promise<void> {
  for (const entry of await listPaperEntries(tx.db, {subject, id}))
    if ((partId === undefined || entry.partId === partId) && (!act || entry.act === act))
      await markPaperEntryWithdrawn(tx, entry, reason)
}

/**
 * Restores the withdrawn entry that says a record was handled on paper. A module calls this when it reinstates the
 * record. Only the latest entry is restored, because earlier ones were replaced by corrections.
 */
export async function restoreLatestPaperEntry(
  tx: Tx,
  record: {subject: string; id: string},
  reason: string,
): Promise<void> {
  const entry = await findLatestPaperEntry(tx.db, record)
  if (!entry?.withdrawnOn) return
  await updateSignature(tx.db, entry, {withdrawnOn: null})
  tx.record({...buildSignatureEvent('restored', entry), after: toPaperEventFields(entry), reason})
}
