// Corrects the submission date of a pending approval request. This is needed to record a paper signature that is dated
// before the day on which the request was entered in Mukda.
import type {Deps, Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import type {Day} from '#thai'
import {listDecisionSteps, lockVisibleDecision, updateDecision, updateDecisionStep} from './decision.store.ts'
import {loadApprovalKind} from './decision.ts'
import {redateMemorandumNumber} from './memorandum-number.ts'
import {assertValidSubmissionDate, resolveSubmissionDate} from './proposal-day.ts'
import {maskRequestReason} from './remarks.ts'
import {buildDecisionEvent} from './steps.ts'

type Correction = {proposedOn: Day; reason: string; version: number}

/**
 * Corrects an open request's submission date without changing its frozen text or submitter.
 * @throws Refusal not-found, forbidden, conflict; invalid at `proposedOn`
 */
export async function correctSubmissionDate(tx: Tx, deps: Deps, id: string, input: Correction): Promise<void> {
  const decision = await lockVisibleDecision(tx, id)
  if (!decision.isOwn) throw forbidden()
  if (decision.state !== 'open' || decision.version !== input.version) throw conflict('decision.problem.movedOn')
  const proposedOn = resolveSubmissionDate(tx, input)
  const kind = await loadApprovalKind(deps.modules, decision.matter)
  await assertValidSubmissionDate(tx, kind, decision.subjectId, proposedOn)
  // The corrected submission date is also the date on which the request reached its first approver. Update that
  // approval step and any skipped steps before it.
  for (const step of await listDecisionSteps(tx.db, id)) {
    if (step.signedOn && step.signedOn < proposedOn)
      throw invalidField('proposedOn', 'decision.date.afterSignature', {day: step.signedOn})
    await updateDecisionStep(tx.db, step.id, {sinceOn: proposedOn})
    if (step.state !== 'passed-over') break
  }
  await updateDecision(tx.db, decision, {proposedOn})
  const reason = await maskRequestReason(tx, deps, decision, input.reason)
  tx.record({
    ...buildDecisionEvent('proposal-day-corrected', decision),
    before: {proposedOn: decision.proposedOn},
    after: {proposedOn},
    reason,
  })
  await redateMemorandumNumber(tx, deps, {...decision, proposedOn}, reason)
  await kind.redate?.(tx, decision.subjectId, proposedOn)
}
