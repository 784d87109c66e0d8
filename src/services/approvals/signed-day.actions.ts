// Corrects the date of a handwritten signature in place, for a document that has been issued and so cannot be reopened
// for signing.

import type {Ability, Deps, Reader, Tx} from '#core'
import {forbidden, invalidField} from '#lib'
import {withdrawSignatures} from '#services/from-paper'
import type {Day} from '#thai'
import {
  findVisibleDecision,
  listDecisionSteps,
  lockDecision,
  updateDecision,
  updateDecisionStep,
} from './decision.store.ts'
import {withPersonNameOnDate} from './office-names.ts'
import {loadRequestConflictsOfInterest, registerStepSignature} from './paper-signature.ts'
import {listEligibleSigners} from './paper-signers.ts'
import {listWithdrawableSignatures} from './signature-withdrawal.actions.ts'
import {buildDecisionEvent} from './steps.ts'
import type {DecisionTable} from './tables.ts'

/** Finds the step that approved a request, provided that it was signed on paper and the user may record it. */
export const findPaperApprovalStep = async (db: Reader, ability: Ability, decision: DecisionTable | undefined) =>
  decision?.state === 'approved'
    ? listWithdrawableSignatures(
        ability,
        (await findVisibleDecision(db, ability, decision.id)) ?? decision,
        await listDecisionSteps(db, decision.id),
      ).at(-1)
    : undefined

/**
 * Corrects the signature date of a single-step request that was approved on paper. The calling module must update its
 * own record.
 * @throws Refusal forbidden; invalid at `signedOn`
 */
export async function correctPaperSignatureDate(
  tx: Tx,
  deps: Deps,
  id: string,
  signedOn: Day,
  reason: string,
): Promise<void> {
  const decision = await lockDecision(tx.db, id)
  const step = await findPaperApprovalStep(tx.db, tx.ability, decision)
  if (!decision || !step?.signedOn) throw forbidden()
  if (signedOn < decision.proposedOn)
    throw invalidField('signedOn', 'decision.problem.beforeProposal', {day: decision.proposedOn})
  if (signedOn > tx.today) throw invalidField('signedOn', 'decision.problem.notYet')
  const recordedDay = step.signedOn
  const wasEntitled = async (day: Day) => {
    const able = await listEligibleSigners(deps, tx.db, step, day)
    const asThen = await Array.fromAsync(able, (each) => withPersonNameOnDate(deps, tx.db, each, recordedDay))
    return [...able, ...asThen].some(({name}) => name === step.signedByName)
  }
  // Check that the signer was also authorised on the new date, but only if Mukda knew them as authorised on the old
  // date. A signer whose name was typed in by hand would fail this check on every date.
  if ((await wasEntitled(step.signedOn)) && !(await wasEntitled(signedOn)))
    throw invalidField('signedOn', 'decision.problem.notEntitledThen')
  await updateDecisionStep(tx.db, step.id, {signedOn})
  await updateDecision(tx.db, decision, {closedOn: signedOn})
  tx.record({
    ...buildDecisionEvent('signed-day-corrected', decision),
    before: {signedOn: step.signedOn},
    after: {signedOn},
    reason,
  })
  await withdrawSignatures(tx, {subjectId: id, partId: step.id})
  const signed = {
    signer: {name: step.signedByName ?? ''},
    stake: await loadRequestConflictsOfInterest(tx, deps, decision),
    field: 'signedOn',
  }
  await registerStepSignature(tx, deps, decision, {...step, signedOn}, signed)
}
