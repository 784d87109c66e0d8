// Corrects or withdraws an entry recorded from paper. Users reach these actions from the panel on the record's page.
import {type Ability, assertVersionUnchanged, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalidField, notFound, orNotFound} from '#lib'
import {findReadableRecordIds} from '#services/history'
import {
  assertActionDateNotInFuture,
  markPaperEntryWithdrawn,
  removeScans,
  type ScanRemovalInput,
  storeScans,
  toPaperEventFields,
} from './paper-record.actions.ts'
import {listPaperEntriesSharingScan, lockPaperEntry, updatePaperEntry} from './paper-record.store.ts'
import {
  buildPaperEntryAuditEvent,
  loadPaperActionHandler,
  type PaperRecordTable,
  parseScanIds,
  type ScannedPaper,
} from './paper-record.ts'
import {buildSignerCheckContext, verifyPaperSignature} from './signature.actions.ts'
import {hasInterestInDocument} from './signer.ts'

/**
 * Returns the module's handler for an action that was done on paper and entered later, after checking that the user may
 * read and edit the record concerned.
 * @throws Refusal not-found; forbidden
 */
export async function requireEditablePaperAction(deps: Deps, db: Reader, ability: Ability, entry: PaperRecordTable) {
  if (!entry.fromPaper || !(await findReadableRecordIds({...deps, db}, ability, [entry])).has(entry.subjectId))
    throw notFound()
  const act = await loadPaperActionHandler(deps.modules, entry.act)
  if (!(await act.mayKeep?.(db, ability, entry))) throw forbidden()
  return act
}

async function lockForUpdate(tx: Tx, deps: Deps, id: string, version: number) {
  const entry = orNotFound(await lockPaperEntry(tx.db, id))
  const act = await requireEditablePaperAction(deps, tx.db, tx.ability, entry)
  if (entry.withdrawnOn) throw conflict('paperRecord.problem.withdrawn')
  assertVersionUnchanged(entry, version)
  return {entry, act}
}

/**
 * Replaces scans that were attached by mistake to the entry for a signed paper document. Other entries that use one of
 * those files get the new scans too.
 * @returns the entry's `scans` after the correction
 */
async function replaceWrongScans(tx: Tx, deps: Deps, entry: PaperRecordTable, input: Correction): Promise<string> {
  const {wrongScans} = input
  if (!wrongScans.every((id) => parseScanIds(entry).includes(id)))
    throw invalidField('wrongScans', 'form.choiceUnknown')
  await removeScans(tx, entry.subject, entry.subjectId, input)
  const added = await storeScans(tx, deps, entry, input.scans)
  const replaced = (row: PaperRecordTable) =>
    JSON.stringify([...parseScanIds(row).filter((id) => !wrongScans.includes(id)), ...added])
  for (const fileId of wrongScans)
    for (const other of await listPaperEntriesSharingScan(tx.db, entry, fileId))
      if (other.id !== entry.id) await updatePaperEntry(tx.db, other, {scans: replaced(other)})
  return replaced(entry)
}

type Correction = ScannedPaper & ScanRemovalInput & {version: number}

/**
 * Corrects an entry's date, document number, signer or scans. A reason is required unless the user only adds a scan.
 * @throws Refusal invalid; conflict
 */
export async function correctPaperEntry(tx: Tx, deps: Deps, id: string, input: Correction): Promise<void> {
  const {entry, act} = await lockForUpdate(tx, deps, id, input.version)
  const {doneOn, paperNumber, signer, reason, scans} = input
  const facts = {doneOn, paperNumber, signer}
  const isChanged = doneOn !== entry.doneOn || paperNumber !== entry.paperNumber || signer !== entry.signer
  if (!isChanged && scans.length + input.wrongScans.length === 0) throw conflict('paperRecord.problem.unchanged')
  if (isChanged) {
    if (reason === null) throw invalidField('reason', 'paperRecord.problem.reason')
    assertActionDateNotInFuture(tx, doneOn)
    await act.correct?.(tx, entry, facts, deps)
    tx.record({
      ...buildPaperEntryAuditEvent('corrected', entry),
      before: toPaperEventFields(entry),
      after: toPaperEventFields(facts),
      reason,
    })
  }
  const fileIds = parseScanIds(entry).filter((id) => !input.wrongScans.includes(id))
  const losesGuardedScan =
    input.wrongScans.length > 0 &&
    (entry.comparedByName !== null ||
      hasInterestInDocument(tx.actor, (await act.power?.(buildSignerCheckContext(tx, deps), entry)) ?? {}))
  const isSignedAnew = doneOn !== entry.doneOn || signer !== entry.signer || losesGuardedScan
  const shown = {fileIds, facts: losesGuardedScan ? [{label: 'paperComparison.scanRemoved', value: reason ?? ''}] : []}
  const signature = isSignedAnew && (await verifyPaperSignature(tx, deps, {...entry, ...facts}, shown))
  // If the correction sets an earlier date or a different signer, stamp the entry as recorded now. The auditors' list
  // of late entries is sorted by recording time, so the change then appears at the top.
  const typed = (doneOn < entry.doneOn || signer !== entry.signer) && {
    recordedOn: tx.today,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  }
  await updatePaperEntry(tx.db, entry, {
    ...facts,
    ...signature,
    ...typed,
    scans: await replaceWrongScans(tx, deps, entry, input),
  })
}

/**
 * Withdraws a mistaken entry of an action done on paper, and undoes the action's effect on its record.
 * @throws Refusal not-found if this type of action cannot be withdrawn; conflict
 */
export async function withdrawPaperEntry(tx: Tx, deps: Deps, id: string, input: {reason: string; version: number}) {
  const {entry, act} = await lockForUpdate(tx, deps, id, input.version)
  if (!act.withdraw) throw notFound()
  await markPaperEntryWithdrawn(tx, entry, input.reason)
  await act.withdraw(tx, entry, input.reason, deps)
}
