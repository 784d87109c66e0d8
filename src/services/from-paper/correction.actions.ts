// Corrects or withdraws an entry recorded from paper. Users reach these actions from the panel on the record's page.
import {type Ability, assertUnchanged, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalidField, notFound, orNotFound} from '#lib'
import {readableRecords} from '#services/history'
import {assertPast, logged, markWithdrawn, removeScans, storeScans, type WrongScans} from './paper-record.actions.ts'
import {entriesWithScan, lockedEntry, updateEntry} from './paper-record.store.ts'
import {eventOf, type Paper, type PaperRecordTable, paperAct, scansOf} from './paper-record.ts'
import {guardSignature, typingIn} from './signature.actions.ts'
import {isOwnMatter} from './signer.ts'

/**
 * Returns the definition of the entry's act, after checking that the user may read and maintain the record.
 * @throws Refusal not-found; forbidden
 */
export async function editableAct(deps: Deps, db: Reader, ability: Ability, entry: PaperRecordTable) {
  if (!entry.fromPaper || !(await readableRecords({...deps, db}, ability, [entry])).has(entry.subjectId))
    throw notFound()
  const act = await paperAct(deps.modules, entry.act)
  if (!(await act.mayKeep?.(db, ability, entry))) throw forbidden()
  return act
}

async function lockForUpdate(tx: Tx, deps: Deps, id: string, version: number) {
  const entry = orNotFound(await lockedEntry(tx.db, id))
  const act = await editableAct(deps, tx.db, tx.ability, entry)
  if (entry.withdrawnOn) throw conflict('paperRecord.problem.withdrawn')
  assertUnchanged(entry, version)
  return {entry, act}
}

/**
 * Removes the wrong scans and stores the new scans, also for other entries that shared a wrong scan.
 * @returns the entry's `scans` after the correction
 */
async function correctedScans(tx: Tx, deps: Deps, entry: PaperRecordTable, input: Correction): Promise<string> {
  const {wrongScans} = input
  if (!wrongScans.every((id) => scansOf(entry).includes(id))) throw invalidField('wrongScans', 'form.choiceUnknown')
  await removeScans(tx, entry.subject, entry.subjectId, input)
  const added = await storeScans(tx, deps, entry, input.scans)
  const replaced = (row: PaperRecordTable) =>
    JSON.stringify([...scansOf(row).filter((id) => !wrongScans.includes(id)), ...added])
  for (const fileId of wrongScans)
    for (const other of await entriesWithScan(tx.db, entry, fileId))
      if (other.id !== entry.id) await updateEntry(tx.db, other, {scans: replaced(other)})
  return replaced(entry)
}

type Correction = Paper & WrongScans & {version: number}

/**
 * Corrects an entry's date, document number, signer or scans. A reason is required unless the user only adds a scan.
 * @throws Refusal invalid; conflict
 */
export async function correctEntry(tx: Tx, deps: Deps, id: string, input: Correction): Promise<void> {
  const {entry, act} = await lockForUpdate(tx, deps, id, input.version)
  const {doneOn, paperNumber, signer, reason, scans} = input
  const facts = {doneOn, paperNumber, signer}
  const isChanged = doneOn !== entry.doneOn || paperNumber !== entry.paperNumber || signer !== entry.signer
  if (!isChanged && scans.length + input.wrongScans.length === 0) throw conflict('paperRecord.problem.unchanged')
  if (isChanged) {
    if (reason === null) throw invalidField('reason', 'paperRecord.problem.reason')
    assertPast(tx, doneOn)
    await act.correct?.(tx, entry, facts, deps)
    tx.record({...eventOf('corrected', entry), before: logged(entry), after: logged(facts), reason})
  }
  const fileIds = scansOf(entry).filter((id) => !input.wrongScans.includes(id))
  const losesGuardedScan =
    input.wrongScans.length > 0 &&
    (entry.comparedByName !== null || isOwnMatter(tx.actor, (await act.power?.(typingIn(tx, deps), entry)) ?? {}))
  const isSignedAnew = doneOn !== entry.doneOn || signer !== entry.signer || losesGuardedScan
  const shown = {fileIds, facts: losesGuardedScan ? [{label: 'paperComparison.scanRemoved', value: reason ?? ''}] : []}
  const signature = isSignedAnew && (await guardSignature(tx, deps, {...entry, ...facts}, shown))
  // An earlier date or another signer counts as newly recorded. Otherwise the change would not move the entry to the
  // top of the auditors' list.
  const typed = (doneOn < entry.doneOn || signer !== entry.signer) && {
    recordedOn: tx.today,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  }
  await updateEntry(tx.db, entry, {
    ...facts,
    ...signature,
    ...typed,
    scans: await correctedScans(tx, deps, entry, input),
  })
}

/**
 * Withdraws an act that was recorded by mistake.
 * @throws Refusal not-found if this type of act cannot be withdrawn; conflict
 */
export async function withdrawEntry(tx: Tx, deps: Deps, id: string, input: {reason: string; version: number}) {
  const {entry, act} = await lockForUpdate(tx, deps, id, input.version)
  if (!act.withdraw) throw notFound()
  await markWithdrawn(tx, entry, input.reason)
  await act.withdraw(tx, entry, input.reason, deps)
}
