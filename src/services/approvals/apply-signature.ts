// Applies a signature to an approval request. The request then moves on to the next approver, goes back to an earlier
// approver, or is closed.

import type {Deps, Tx} from '#core'
import {forbidden, invalidField, orNotFound} from '#lib'
import {archiveIssuedDocument, readSignatureLines} from '#services/documents'
import {signatureById} from '#services/signatures'
import {type Day, isSameName} from '#thai'
import {recordDifferencesFromSignedDocument, supersedeEarlierRequests} from './amendment.actions.ts'
import type {ApprovalEndState} from './approval-request.ts'
import type {SignatureInput} from './decision.fields.ts'
import {dropPendingSteps, insertDecisionSteps, updateDecision, updateDecisionStep} from './decision.store.ts'
import {isSuccessfulDecisionState, listLatestApprovalSteps, loadApprovalKind} from './decision.ts'
import {assertNoDifferences, listRequestDifferences} from './differences.ts'
import {assignNumberToArchivedMemorandum} from './memorandum-number.ts'
import {loadApprovalCommentRedactor} from './remarks.ts'
import {buildSigningSnapshotJson} from './signed-snapshot.ts'
import {advanceToNextStep, buildDecisionEvent, buildDecisionStep} from './steps.ts'
import type {DecisionStepTable, DecisionTable, StepOutcome} from './tables.ts'

export type ApprovalRequestWithCurrentStep = {
  decision: DecisionTable
  steps: DecisionStepTable[]
  step: DecisionStepTable
}
/** The recorded signature of a step. `accountId` is the signer's account, and `letter` the document's number. */
type SigningDetails = {signatureId: string; accountId: string | null; letter?: string | null | undefined}

const endings: Partial<Record<StepOutcome, ApprovalEndState>> = {
  approve: 'approved',
  note: 'noted',
  order: 'ordered',
  reject: 'rejected',
  decline: 'rejected',
}

export const isRefusingOutcome = (outcome: StepOutcome): boolean =>
  outcome === 'return' || endings[outcome] === 'rejected'

/**
 * Marks a step as signed, and then advances, returns or closes the request.
 * @throws Refusal conflict if the request is signed on screen and no longer matches the records
 */
export async function applySignature(
  tx: Tx,
  deps: Deps,
  {decision, steps, step}: ApprovalRequestWithCurrentStep,
  input: SignatureInput,
  signing: SigningDetails,
) {
  const kind = await loadApprovalKind(deps.modules, decision.matter)
  const {outcome, words} = input
  const filter = await loadApprovalCommentRedactor({...deps, db: tx.db}, tx.ability, decision)
  const text = words && filter ? filter.mask(words) : words
  const {signatureId, accountId} = signing
  const signed = orNotFound(await signatureById(tx.db, signatureId))
  const {signer: name, capacity} = signed
  const signedOn = signed.doneOn ?? tx.today
  const signature = readSignatureLines(signed.lines ?? '[]')
  const onPaper = signed.source !== 'screen'
  if (!isRefusingOutcome(outcome) && !onPaper) assertNoDifferences(await listRequestDifferences(deps, tx.db, decision))
  const returnedTo = outcome === 'return' ? Number(input.returnTo) : null
  if (outcome === 'sign') assertOtherSide(steps, step, {accountId, name})
  await updateDecisionStep(tx.db, step.id, {
    state: 'done',
    outcome,
    words: text,
    returnedTo,
    signedBy: accountId,
    signatureId,
  })
  tx.record({
    ...buildDecisionEvent(onPaper ? 'signed-on-paper' : 'signed', decision),
    ...(capacity === 'holder' ? {} : {actingFor: signature.at(-1) ?? ''}),
    after: {office: step.office, outcome, signedBy: name, capacity, signedOn},
    // A comment that needs masking is left out, because some readers of the audit trail may not see it.
    ...(text === null || filter ? {} : {reason: text}),
  })
  const all = outcome === 'sign' && upcomingSteps(steps).length === 0
  const ended = returnedTo === 0 ? ('returned' as const) : all ? ('approved' as const) : endings[outcome]
  if (!ended) {
    await updateDecision(tx.db, decision, {})
    const coming = returnedTo === null ? upcomingSteps(steps) : await restartSteps(tx, decision, steps, returnedTo)
    const stopped = await advanceToNextStep(tx, deps, coming, signedOn)
    if (returnedTo !== null && stopped?.place !== returnedTo)
      throw invalidField('returnTo', 'decision.problem.nobodyThere')
    return
  }
  await updateDecision(tx.db, decision, {names: await buildSigningSnapshotJson(tx, deps, decision, onPaper)})
  const office = ended === 'returned' ? null : step.office
  const how = {
    decisionId: decision.id,
    state: ended,
    on: signedOn,
    office,
    words: text,
    signatureId,
    letter: signing.letter,
  }
  if (isSuccessfulDecisionState(ended)) {
    if (onPaper) await recordDifferencesFromSignedDocument(tx, deps, decision, signedOn)
    await supersedeEarlierRequests(tx, decision)
  }
  await kind.ended(tx, decision.subjectId, how, deps)
  if (kind.printed && isSuccessfulDecisionState(ended))
    await archiveIssuedDocument(tx, deps, kind.printed, decision.subjectId, {on: signedOn})
  await assignNumberToArchivedMemorandum(tx, deps, {...decision, state: ended})
  await closeApprovalRequest(tx, decision, ended, signedOn)
}

/**
 * For a document between two parties, such as an agreement, checks that the same person does not sign for both, even if
 * that person holds or acts in both positions.
 * @throws Refusal forbidden
 */
export function assertOtherSide(
  steps: DecisionStepTable[],
  {place}: DecisionStepTable,
  signer: {accountId: string | null; name: string | null},
): void {
  const sides = listLatestApprovalSteps(steps).filter((step) => step.outcome === 'sign' && step.place !== place)
  const isSameSigner = ({signedBy, signedByName}: DecisionStepTable) =>
    signedBy && signer.accountId ? signedBy === signer.accountId : isSameName(signedByName ?? '', signer.name ?? '')
  if (sides.some(isSameSigner)) throw forbidden('decision.problem.bothSides')
}

const upcomingSteps = (steps: DecisionStepTable[]) =>
  listLatestApprovalSteps(steps).filter(({state}) => state === 'coming')

/**
 * Restarts the approval chain after a request is sent back. New approval steps are created, beginning with the approver
 * to whom the request was returned.
 */
async function restartSteps(tx: Tx, decision: DecisionTable, steps: DecisionStepTable[], to: number) {
  await dropPendingSteps(tx.db, decision.id)
  const round = Math.max(...steps.map((step) => step.round)) + 1
  const again = listLatestApprovalSteps(steps)
    .filter(({place}) => place >= to)
    .map(({office, kind, place, proposedBy}) => buildDecisionStep(decision, {office, kind, place, round, proposedBy}))
  await insertDecisionSteps(tx.db, again)
  return again
}

export async function closeApprovalRequest(
  tx: Tx,
  decision: DecisionTable,
  state: DecisionTable['state'],
  closedOn: Day,
) {
  await dropPendingSteps(tx.db, decision.id)
  await updateDecision(tx.db, decision, {state, closedAt: tx.now, closedOn})
}
