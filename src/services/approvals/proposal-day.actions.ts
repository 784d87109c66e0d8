// Corrects the date of an open request, so that a signature made before the request was entered can be recorded.
import type {Deps, Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import type {Day} from '#thai'
import {lockKnownDecision, stepsOf, updateDecision, updateStep} from './decision.store.ts'
import {approvalKind} from './decision.ts'
import {redateNumber} from './memorandum-number.ts'
import {assertProposableOn, proposalDay} from './proposal-day.ts'
import {maskedReason} from './remarks.ts'
import {eventOf} from './steps.ts'

type Correction = {proposedOn: Day; reason: string; version: number}

/**
 * Corrects an open request's submission date without changing its frozen text or submitter.
 * @throws Refusal not-found, forbidden, conflict; invalid at `proposedOn`
 */
export async function correctProposalDay(tx: Tx, deps: Deps, id: string, input: Correction): Promise<void> {
  const decision = await lockKnownDecision(tx, id)
  if (!decision.isOwn) throw forbidden()
  if (decision.state !== 'open' || decision.version !== input.version) throw conflict('decision.problem.movedOn')
  const proposedOn = proposalDay(tx, input)
  const kind = await approvalKind(deps.modules, decision.matter)
  await assertProposableOn(tx, kind, decision.subjectId, proposedOn)
  // The new date becomes the arrival date of the first office, and of any skipped offices before it.
  for (const step of await stepsOf(tx.db, id)) {
    if (step.signedOn && step.signedOn < proposedOn)
      throw invalidField('proposedOn', 'decision.date.afterSignature', {day: step.signedOn})
    await updateStep(tx.db, step.id, {sinceOn: proposedOn})
    if (step.state !== 'passed-over') break
  }
  await updateDecision(tx.db, decision, {proposedOn})
  const reason = await maskedReason(tx, deps, decision, input.reason)
  tx.record({
    ...eventOf('proposal-day-corrected', decision),
    before: {proposedOn: decision.proposedOn},
    after: {proposedOn},
    reason,
  })
  await redateNumber(tx, deps, {...decision, proposedOn}, reason)
  await kind.redate?.(tx, decision.subjectId, proposedOn)
}
