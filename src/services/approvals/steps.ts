// Creates the steps of an approval request and advances through them, skipping opinion steps that no one can sign.

import type {Deps, Tx} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {updateDecisionStep} from './decision.store.ts'
import {listStepSigners} from './request-signer.ts'
import type {DecisionStepRow, DecisionTable} from './tables.ts'

/** Builds the common fields of an approval request's audit event. */
export const buildDecisionEvent = (verb: string, {id, unitId}: DecisionTable) => ({
  type: `decision.paper.${verb}`,
  subject: 'Decision',
  subjectId: id,
  unitId,
})

export const unsignedStepColumns = {outcome: null, words: null, returnedTo: null, signedBy: null, signatureId: null}

export const buildDecisionStep = (
  decision: DecisionTable,
  step: Pick<DecisionStepRow, 'office' | 'kind' | 'place' | 'round'> & {proposedBy?: string | null},
): DecisionStepRow => ({
  id: newId(),
  decisionId: decision.id,
  state: 'coming',
  matter: decision.matter,
  unitId: decision.unitId,
  amount: decision.amount,
  proposedBy: decision.proposedBy,
  ...step,
  since: null,
  sinceOn: null,
  ...unsignedStepColumns,
})

/**
 * Whether anyone may sign this approval step, either today or on the date when the request reached it. A step that only
 * asks for an opinion is skipped if no one can sign it. Today is checked too, so that a submitter cannot avoid a
 * reviewer by backdating the request.
 */
export async function stepHasEligibleSigner(
  tx: Tx,
  deps: Deps,
  step: DecisionStepRow,
  arrivedOn: Day,
): Promise<boolean> {
  for (const day of new Set([tx.today, arrivedOn]))
    if ((await listStepSigners(deps, tx.db, step, day)).length > 0) return true
  return false
}

/**
 * Starts the next step on the given date, skipping opinion steps that no one can sign. Returns the new current step, or
 * null if none is left.
 */
export async function advanceToNextStep(
  tx: Tx,
  deps: Deps,
  coming: DecisionStepRow[],
  on: Day,
): Promise<DecisionStepRow | null> {
  for (const step of coming) {
    const passed = step.kind === 'opinion' && !(await stepHasEligibleSigner(tx, deps, step, on))
    await updateDecisionStep(tx.db, step.id, {state: passed ? 'passed-over' : 'current', since: tx.now, sinceOn: on})
    if (!passed) return step
  }
  return null
}
