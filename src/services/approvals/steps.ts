// Creates the steps of a request and begins one after the other, skipping opinions that nobody can give.

import type {Deps, Tx} from '#core'
import {newId} from '#lib'
import type {Day} from '#thai'
import {updateStep} from './decision.store.ts'
import {penHolders} from './holders.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/** A request's event in the trail. */
export const eventOf = (verb: string, {id, unitId}: DecisionTable) => ({
  type: `decision.paper.${verb}`,
  subject: 'Decision',
  subjectId: id,
  unitId,
})

export const unsigned = {
  outcome: null,
  words: null,
  returnedTo: null,
  signedBy: null,
  signedByName: null,
  capacity: null,
  mandateId: null,
  signature: null,
  signedOn: null,
  onPaper: 0,
  recordedAt: null,
  recordedByName: null,
}

export const newStep = (
  decision: DecisionTable,
  step: Pick<DecisionStepTable, 'office' | 'kind' | 'place' | 'round'> & {proposedBy?: string | null},
): DecisionStepTable => ({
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
  ...unsigned,
})

/** Whether anybody could sign on the day of arrival or can sign today. An earlier date therefore never avoids an office. */
export async function hasSigner(tx: Tx, deps: Deps, step: DecisionStepTable, arrivedOn: Day): Promise<boolean> {
  for (const day of new Set([tx.today, arrivedOn]))
    if ((await penHolders(deps, tx.db, step, day)).length > 0) return true
  return false
}

/** Begins the next step on this day, skipping opinions that nobody can give. Returns the step it stops at. */
export async function moveOn(
  tx: Tx,
  deps: Deps,
  coming: DecisionStepTable[],
  on: Day,
): Promise<DecisionStepTable | null> {
  for (const step of coming) {
    const passed = step.kind === 'opinion' && !(await hasSigner(tx, deps, step, on))
    await updateStep(tx.db, step.id, {state: passed ? 'passed-over' : 'current', since: tx.now, sinceOn: on})
    if (!passed) return step
  }
  return null
}
