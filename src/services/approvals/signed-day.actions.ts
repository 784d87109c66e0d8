// Corrects the date of a handwritten signature in place, for a document that has been issued and so cannot be reopened
// for signing.

import type {Ability, Deps, Reader, Tx} from '#core'
import {forbidden, invalidField, orNotFound} from '#lib'
import {buildSignerCheckContext, pickBlock, saveCorrection, signatureById, verifySignature} from '#services/signatures'
import type {Day} from '#thai'
import {findVisibleDecision, listDecisionSteps, lockDecision, updateDecision} from './decision.store.ts'
import {loadRequestConflictsOfInterest, loadStepSigningPolicy} from './paper-signature.ts'
import {listWithdrawableSignatures} from './signature-withdrawal.actions.ts'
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
  const context = buildSignerCheckContext(tx, deps)
  const power = await loadStepSigningPolicy(
    context,
    decision,
    step,
    await loadRequestConflictsOfInterest(context, decision),
  )
  const signature = orNotFound(await signatureById(tx.db, step.signatureId ?? ''))
  const checked = await verifySignature(tx, deps, {...signature, doneOn: signedOn}, {power, field: 'signedOn'})
  if (signature.signerId && !checked.signerId) throw invalidField('signedOn', 'decision.problem.notEntitledThen')
  const changes = {...checked, ...pickBlock(signature), signer: signature.signer, doneOn: signedOn}
  await saveCorrection(tx, signature, changes, {reason})
  await updateDecision(tx.db, decision, {closedOn: signedOn})
}
