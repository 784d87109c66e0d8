// Finds the form in which a user can fix a failed compliance check whose cause is a missing or wrongly dated signature.
import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {signaturePath} from '#services/signatures'
import {findOpenDecision, findVisibleDecision, listDecisionSteps, listRecordDecisions} from './decision.store.ts'
import {
  canRecordPaperSignature,
  currentStep,
  decisionPath,
  isSuccessfulDecisionState,
  loadApprovalKind,
} from './decision.ts'
import {listWithdrawableSignatures} from './signature-withdrawal.actions.ts'

/**
 * Finds the form that advances an open request: the signing form for the approver, or the form for recording a paper
 * signature for staff. Other users are shown which office must sign.
 */
export async function findFormToAdvanceApproval(
  id: string,
  {deps: {db}, caller: {ability}}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const step = currentStep(await listDecisionSteps(db, id))
  if (!step) return null
  const request = await findVisibleDecision(db, ability, id)
  if (request && can(ability, 'decide', 'DecisionStep', step))
    return {href: `${decisionPath(id)}#sign`, isAllowed: true}
  const isAllowed = request !== undefined && canRecordPaperSignature(ability, request, step)
  return {href: `${decisionPath(id)}/paper`, isAllowed, role: step.office}
}

/** Finds the form for signing a record's pending approval request. Returns null if no request is pending. */
export async function findPendingSignatureForm(
  subject: string,
  id: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const request = await findOpenDecision(context.deps.db, subject, id)
  return request ? findFormToAdvanceApproval(request.id, context) : null
}

/**
 * Finds the form for withdrawing a record's first approval, so that the user can enter it again with the right date.
 * Returns null if it was signed on screen rather than on paper, or if the record has a later approval request.
 */
export async function findFormToCorrectSignature(
  subject: string,
  id: string,
  {deps: {db, modules}, caller: {ability}}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const requests = await listRecordDecisions(db, subject, id)
  const first = requests.findLast(({state}) => isSuccessfulDecisionState(state))
  if (!first || first !== requests[0] || !(await loadApprovalKind(modules, first.matter)).reopen) return null
  const steps = await listDecisionSteps(db, first.id)
  const last = steps.findLast(({state}) => state === 'done')
  if (!last?.onPaper) return null
  const request = await findVisibleDecision(db, ability, first.id)
  const isAllowed = request !== undefined && listWithdrawableSignatures(ability, request, steps).length > 0
  return {href: `${signaturePath(last.signatureId ?? '')}/withdrawal`, isAllowed}
}
