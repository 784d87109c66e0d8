// Reads and saves the registry number of an approval request's memorandum. The number is stored only once. It is kept
// with the memorandum's archived copy if there is one, and otherwise under the request's ID.
import type {Deps, Reader, Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {
  deleteSignedOriginal,
  findArchivedMemorandumId,
  findSignedOriginal,
  saveSignedOriginal,
  unarchivedDocumentType,
} from '#services/documents'
import {listRecordDecisions, lockVisibleDecision} from './decision.store.ts'
import {isSuccessfulDecisionState, loadApprovalKinds} from './decision.ts'
import {maskRequestReason} from './remarks.ts'
import type {DecisionTable} from './tables.ts'

/**
 * Finds where a memorandum's registry number is stored. `ownerId` is the ID of the archived memorandum, or of the
 * approval request if there is none. `document` identifies the memorandum when checking that no other document has the
 * same number.
 */
async function findNumberOwner({modules}: Deps, db: Reader, {id, matter, subject, subjectId, state}: DecisionTable) {
  const request = {ownerId: id, document: {kind: unarchivedDocumentType, subjectId: id}}
  const printed = (await loadApprovalKinds(modules)).get(matter)?.printed
  if (!printed || !isSuccessfulDecisionState(state)) return request
  const next = (await listRecordDecisions(db, subject, subjectId)).findLast(
    (each) => each.matter === matter && each.id > id,
  )
  const editionId = await findArchivedMemorandumId(db, printed, subjectId, next?.id)
  return editionId ? {ownerId: editionId, document: {kind: printed.name, subjectId}} : request
}

export async function readMemorandumNumber(deps: Deps, db: Reader, decision: DecisionTable) {
  const owner = await findNumberOwner(deps, db, decision)
  const original = await findSignedOriginal(db, owner.ownerId)
  const datedOn = original?.signedOn ?? decision.proposedOn
  return {...owner, datedOn, letter: original?.letter ?? null, version: original?.version ?? 0}
}

/** A change to a memorandum's registry number. `letter` is the new number, or null to remove the number. */
type NumberChange = {letter: string | null; reason: string | null}

async function saveNumber(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  ownerId: string,
  {letter, reason}: NumberChange,
) {
  const {id, unitId, proposedOn} = decision
  const before = await findSignedOriginal(tx.db, ownerId)
  // Registry numbers must be unique within a year, so each needs a date. A number attached to the approval request uses
  // the request's date. A number attached to an archived document keeps that document's date.
  const signedOn = ownerId === id ? proposedOn : (before?.signedOn ?? null)
  const changes = {numbered: {letter, signedOn: letter && signedOn}, signerChanges: before?.signerChanges, reason}
  await saveSignedOriginal(tx, deps, ownerId, {subject: 'Decision', subjectId: id, unitId}, changes)
}

/**
 * Records, corrects or removes the registry number of an approval request's memorandum. Only the office that submitted
 * the request may do so.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function recordMemorandumNumber(tx: Tx, deps: Deps, id: string, input: NumberChange & {version: number}) {
  const decision = await lockVisibleDecision(tx, id)
  if (!decision.isOwn) throw forbidden()
  const {ownerId, version} = await readMemorandumNumber(deps, tx.db, decision)
  if (version !== input.version) throw conflict('refusal.changed')
  const reason = input.reason && (await maskRequestReason(tx, deps, decision, input.reason))
  await saveNumber(tx, deps, decision, ownerId, {...input, reason})
}

/**
 * Updates the date stored with a memorandum's registry number, after the date of its pending approval request was
 * corrected.
 */
export async function redateMemorandumNumber(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  reason: string,
): Promise<void> {
  const original = await findSignedOriginal(tx.db, decision.id)
  if (original?.letter && original.signedOn !== decision.proposedOn)
    await saveNumber(tx, deps, decision, decision.id, {letter: original.letter, reason})
}

/**
 * A memorandum's number can be entered while its approval request is still open, and is then stored on the request.
 * Once the memorandum is archived, this moves the number to the archived document.
 */
export async function assignNumberToArchivedMemorandum(tx: Tx, deps: Deps, decision: DecisionTable): Promise<void> {
  const letter = (await findSignedOriginal(tx.db, decision.id))?.letter
  if (!letter) return
  const {ownerId} = await findNumberOwner(deps, tx.db, decision)
  if (ownerId === decision.id) return
  await deleteSignedOriginal(tx.db, decision.id)
  await saveNumber(tx, deps, decision, ownerId, {letter, reason: null})
}
