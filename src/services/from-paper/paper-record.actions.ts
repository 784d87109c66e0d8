import {type Alert, type Deps, type NewEvent, recordKinds, type Tx} from '#core'
import {conflict, invalidField, newId, pluckIds} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {scanFileExtensions} from './paper-record.fields.ts'
import {
  findLatestPaperEntry,
  insertPaperEntry,
  listPaperEntries,
  listPaperSignatures,
  updatePaperEntry,
} from './paper-record.store.ts'
import {
  buildPaperEntryAuditEvent,
  loadPaperActionHandler,
  type PaperDocumentDetails,
  type PaperEntryTarget,
  type PaperRecordTable,
  parseScanIds,
  type ScannedPaper,
} from './paper-record.ts'
import {type SignerOptions, verifyPaperSignature} from './signature.actions.ts'

/**
 * Converts a document's details to audit event fields. The fields are prefixed, because the event appears in the
 * history of a record that may have its own `signer`.
 */
export const toPaperEventFields = ({doneOn, paperNumber, signer}: PaperDocumentDetails) => ({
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

function newEntry(
  tx: Tx,
  act: string,
  on: PaperEntryTarget & {subject: string},
  facts: PaperDocumentDetails,
): PaperRecordTable {
  return {
    id: newId(),
    act,
    subject: on.subject,
    subjectId: on.subjectId,
    partId: on.partId ?? null,
    unitId: on.unitId,
    fromPaper: 1,
    doneOn: facts.doneOn,
    paperNumber: facts.paperNumber,
    signer: facts.signer,
    signerId: null,
    signerOffice: null,
    unverified: null,
    comparedByName: null,
    scans: '[]',
    recordedOn: tx.today,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
    withdrawnOn: null,
    version: 1,
  }
}

/**
 * Stores uploaded scans as files of the entry's record, encrypted if the record is secret.
 * @returns the ids of the new files
 */
export async function storeScans(
  tx: Tx,
  deps: Deps,
  entry: PaperRecordTable,
  uploads: readonly Upload[],
): Promise<string[]> {
  const {subject, subjectId, unitId} = entry
  const isSecret = await recordKinds(deps).get(subject)?.isSecret?.({db: tx.db, modules: deps.modules}, subjectId)
  const owner = {subject, subjectId, unitId, kinds: scanFileExtensions, ...(isSecret && {sealWith: deps.keys})}
  const ids: string[] = []
  for (const {name, content, field} of uploads) ids.push(await storeFile(tx, {...owner, name, content, field}))
  return ids
}

/**
 * Records that an action was done on paper and entered later, and stores the scans. The calling module checks the
 * permission and writes the actual date into its own record, in the same transaction. If a document concerns several
 * records, the scans are attached to the first record.
 * @throws Refusal invalid for a future date, an unauthorised signer, or a file that is not a scan
 */
export async function recordActionDoneOnPaper(
  tx: Tx,
  deps: Deps,
  act: string,
  on: PaperEntryTarget | PaperEntryTarget[],
  paper: ScannedPaper,
  options?: SignerOptions,
) {
  assertActionDateNotInFuture(tx, paper.doneOn)
  const {subject} = await loadPaperActionHandler(deps.modules, act)
  let scans: string | undefined
  for (const record of [on].flat()) {
    const entry = newEntry(tx, act, {...record, subject}, paper)
    const signature = await verifyPaperSignature(tx, deps, entry, options)
    scans ??= JSON.stringify(await storeScans(tx, deps, entry, paper.scans))
    await insertPaperEntry(tx.db, {...entry, ...signature, scans})
    tx.record({...buildPaperEntryAuditEvent('made', entry), after: toPaperEventFields(entry)})
  }
}

/**
 * Registers a handwritten signature for a record that stores the signer and scan itself. Like `recordActionDoneOnPaper`, it
 * validates the signature and adds it to the list of paper entries. Unlike `recordActionDoneOnPaper`, it does not label the
 * record's page as entered from paper.
 * @throws Refusal invalid for an unauthorised signer
 */
export async function recordSignatureWithoutPageNotice(
  tx: Tx,
  deps: Deps,
  act: string,
  on: PaperEntryTarget,
  facts: PaperDocumentDetails,
  options?: SignerOptions,
) {
  const {subject} = await loadPaperActionHandler(deps.modules, act)
  const entry = newEntry(tx, act, {...on, subject}, facts)
  await insertPaperEntry(tx.db, {...entry, ...(await verifyPaperSignature(tx, deps, entry, options)), fromPaper: 0})
  if (facts.doneOn < tx.today) tx.record({...buildPaperEntryAuditEvent('late', entry), after: {paperDay: facts.doneOn}})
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
 * @throws Refusal conflict; invalid
 */
export async function replacePaperEntry(tx: Tx, deps: Deps, entry: PaperRecordTable, again: EntryReplacement) {
  const {label, reason, facts, alert} = again
  const fileIds = parseScanIds(entry)
  if (fileIds.length === 0) throw conflict('paperRecord.problem.scanFirst')
  await updatePaperEntry(tx.db, entry, {withdrawnOn: tx.today})
  const next = {...newEntry(tx, entry.act, entry, entry), scans: entry.scans}
  const options = {field: '', label, fileIds, facts: [{label: 'paperRecord.field.reason', value: reason}, ...facts]}
  await insertPaperEntry(tx.db, {...next, ...(await verifyPaperSignature(tx, deps, next, options))})
  tx.record({
    ...buildPaperEntryAuditEvent('corrected', next),
    after: toPaperEventFields(next),
    reason,
    ...(alert && {alert}),
  })
}

/** Withdraws the entries that `recordSignatureWithoutPageNotice` created. Called when a record's signature is retracted or corrected. */
export async function withdrawSignatures(tx: Tx, {subjectId, partId}: Omit<PaperEntryTarget, 'unitId'>): Promise<void> {
  for (const entry of await listPaperSignatures(tx.db, [subjectId]))
    if (!entry.fromPaper && (partId === undefined || entry.partId === partId))
      await updatePaperEntry(tx.db, entry, {withdrawnOn: tx.today})
}

/**
 * Adds a backdated action to the auditors' list of late entries, without showing a notice on the record's page. Dates
 * typed into a `field.actDay` form field are listed automatically, so call this only for other dates, such as imported
 * ones.
 */
export async function logBackdatedActionForAuditors(
  tx: Tx,
  deps: Deps,
  act: string,
  on: PaperEntryTarget,
  doneOn: Day,
): Promise<void> {
  if (doneOn >= tx.today) return
  const {subject} = await loadPaperActionHandler(deps.modules, act)
  const entry = newEntry(tx, act, {...on, subject}, {doneOn, paperNumber: null, signer: null})
  await insertPaperEntry(tx.db, {...entry, fromPaper: 0})
  tx.record({...buildPaperEntryAuditEvent('late', entry), after: {paperDay: doneOn}})
}

/**
 * Adds each past date entered in a form to the auditors' list of late entries. The affected records are taken from the
 * form's audit events, using the type of the first event that contains the date. If no event contains it, the type of
 * the form's first event is used.
 */
export async function recordBackdatedEntries(tx: Tx, days: readonly Day[], events: readonly NewEvent[]): Promise<void> {
  const acts = events.filter(({type}) => !/^(files|paper|trail)\./.test(type))
  for (const doneOn of days) {
    // Skip this date if the action has already recorded a paper entry for it. It would otherwise appear twice in the
    // auditors' list of backdated entries.
    if (events.some(({after}) => after?.paperDay === doneOn)) continue
    const first = acts.find(({after = {}}) => Object.values(after).includes(doneOn)) ?? acts[0]
    const byRecord = new Map(acts.filter(({type}) => type === first?.type).map((event) => [event.subjectId, event]))
    for (const {type, subject, subjectId, unitId = null} of byRecord.values()) {
      const entry = newEntry(tx, type, {subject, subjectId, unitId}, {doneOn, paperNumber: null, signer: null})
      await insertPaperEntry(tx.db, {...entry, fromPaper: 0})
    }
  }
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

export async function markPaperEntryWithdrawn(tx: Tx, entry: PaperRecordTable, reason: string): Promise<void> {
  await updatePaperEntry(tx.db, entry, {withdrawnOn: tx.today})
  tx.record({...buildPaperEntryAuditEvent('withdrawn', entry), before: toPaperEventFields(entry), reason})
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
  await updatePaperEntry(tx.db, entry, {withdrawnOn: null})
  tx.record({...buildPaperEntryAuditEvent('restored', entry), after: toPaperEventFields(entry), reason})
}
