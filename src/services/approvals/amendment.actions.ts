// The data in Mukda can change between printing a document and signing it on paper. The signed document is still valid,
// but no longer matches the data. These actions flag such a document as needing an amendment, and record when it has
// been amended.
import type {Deps, Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {lockVisibleDecision, selectRequestsNeedingAmendment, updateDecision} from './decision.store.ts'
import {loadApprovalKind} from './decision.ts'
import {findRequestSourceChanges, findRequestTextDifferences} from './differences.ts'
import {maskRequestReason} from './remarks.ts'
import {isSecretRequest} from './secret-request.ts'
import {buildDecisionEvent} from './steps.ts'
import type {DecisionTable} from './tables.ts'

/**
 * Compares a document that was signed on paper with the current data. Any differences are stored, and the approval
 * request is flagged as needing an amendment. Call this before the approval itself changes the data.
 * @throws Refusal conflict if the record no longer exists, or the stored copy of the submitted text does not match its
 * hash
 */
export async function recordDifferencesFromSignedDocument(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  on = tx.today,
): Promise<void> {
  const found = await findRequestTextDifferences(deps, tx.db, decision)
  if (!found) throw conflict('decision.problem.changedSince')
  found.unshift(...(await findRequestSourceChanges(deps, tx.db, decision, on)))
  const differences = JSON.stringify(found)
  if (found.length === 0 || differences === decision.differences) return
  await updateDecision(tx.db, decision, {differences, toAmendSince: tx.today})
  tx.record(buildDecisionEvent('signed-with-differences', decision))
}

/**
 * Marks the other approval requests for the same record and document type as no longer needing an amendment. The given
 * request replaces them.
 */
export async function supersedeEarlierRequests(
  tx: Tx,
  {id, matter, subjectId}: Pick<DecisionTable, 'id' | 'matter' | 'subjectId'>,
): Promise<void> {
  const earlier = selectRequestsNeedingAmendment(tx.db).where(({and}) => and({matter, subjectId}))
  for (const decision of await earlier.selectAll().where('id', '<>', id).execute()) {
    await updateDecision(tx.db, decision, {toAmendSince: null})
    tx.record(buildDecisionEvent('amended', decision))
  }
}

/**
 * Records that a request was amended by a separate document. Mukda cannot verify this, so the oversight officers are
 * alerted unless the request is confidential.
 */
export async function recordAmendment(tx: Tx, deps: Deps, id: string, reason: string): Promise<void> {
  const decision = await lockVisibleDecision(tx, id)
  if (!decision.isOwn) throw forbidden()
  if (!decision.toAmendSince) throw conflict('decision.problem.movedOn')
  await updateDecision(tx.db, decision, {toAmendSince: null})
  const {label} = await loadApprovalKind(deps.modules, decision.matter)
  const isSecret = await isSecretRequest({...deps, db: tx.db}, decision)
  const alert = {key: 'decision.alert.amended', values: {kind: {key: label}}}
  tx.record({
    ...buildDecisionEvent('amended', decision),
    reason: await maskRequestReason(tx, deps, decision, reason),
    ...(!isSecret && {alert}),
  })
}
