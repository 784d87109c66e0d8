import {type Deps, listEnabledModulesFromAbility, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  listDecisionSteps,
  type SignerCorrection,
  submitForApproval,
  withdrawRequest,
} from '#services/approvals'
import {
  isSamePerson,
  type PaperDocumentDetails,
  recordSignature,
  type ScannedPaper,
  type SignatureHandler,
} from '#services/signatures'
import type {Upload} from '#web'
import {findRootUnitId} from '../office-parameter.store.ts'
import {resultRecordUnitId} from '../result.ts'
import type {ResultRow} from '../result-list.store.ts'
import {listExceptionParties, loadExceptionSigningPolicy} from './exception-signer.ts'
import {attachFollowUpEvidence, findVisibleResult, lockFollowUp} from './follow-up.actions.ts'
import {exceptionById, followUpById, listFollowUpExceptions} from './follow-up.store.ts'
import {
  canHaveException,
  canManageFollowUp,
  exceptionSubject,
  followUpSubject,
  isExceptionInForce,
  isExceptionPending,
  resultExceptions,
  ruleExceptionApprovalKindName,
} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'
import type {ResultExceptionTable} from './tables.ts'

type Grounds = Pick<ResultExceptionTable, 'justification' | 'evidence' | 'untilOn'>

/**
 * Checks that an exception can be requested for a result. A new one may be requested while another is in force, but not
 * while one awaits approval.
 * @throws Refusal conflict
 */
export function assertCanRequestException(result: ResultRow, earlier: readonly ResultExceptionTable[]): void {
  if (!canHaveException(result)) throw conflict('resultFollowUp.problem.noBreach')
  if (earlier.some(({state}) => state === 'proposed')) throw conflict('decision.problem.onItsWay')
}

async function withdrawException(tx: Tx, exception: ResultExceptionTable, more: {reason?: string} = {}): Promise<void> {
  await withdrawRequest(tx, exceptionSubject, exception.id)
  await resultExceptions.change(tx, exception, {state: 'withdrawn'}, 'withdrawn', more)
}

async function addException(tx: Tx, deps: Deps, resultId: string, {justification, evidence, untilOn}: Grounds) {
  const {result, rule, followUp} = await lockFollowUp(tx, deps, resultId, 'answer', null)
  const earlier = await listFollowUpExceptions(tx.db, [followUp.id])
  assertCanRequestException(result, earlier)
  for (const returned of earlier.filter(isExceptionPending)) await withdrawException(tx, returned)
  const unitId = resultRecordUnitId(result) ?? (await findRootUnitId(tx.db)) ?? ''
  const about = {followUpId: followUp.id, unitId, ruleTitle: rule.title.th, recordLabel: result.label}
  const id = await resultExceptions.add(tx, {...about, justification, evidence, untilOn, state: 'proposed'}, 'proposed')
  return {id, unitId, followUp}
}

type Request = Grounds & Omit<ApprovalSubmissionInput, 'note'> & {files: readonly Upload[]}

/**
 * Creates an exception for a result and submits it for approval.
 * @returns the ID of the approval request
 */
export async function requestException(tx: Tx, deps: Deps, resultId: string, input: Request): Promise<string> {
  const {id, followUp} = await addException(tx, deps, resultId, input)
  if (await isSecretResult({...deps, db: tx.db}, followUp)) throw conflict('resultFollowUp.problem.secret')
  await attachFollowUpEvidence(tx, deps, followUp, input.files)
  return submitForApproval(tx, deps, {
    matter: ruleExceptionApprovalKindName,
    subjectId: id,
    route: input.route,
    proposedOn: input.proposedOn,
    note: null,
  })
}

/**
 * Records an exception that was approved on paper. It creates no approval request, so it also works for secret results
 * and for an approver outside the province.
 */
export async function recordPaperException(
  tx: Tx,
  deps: Deps,
  resultId: string,
  input: Grounds & ScannedPaper,
): Promise<void> {
  const {id, unitId, followUp} = await addException(tx, deps, resultId, input)
  await approveFromPaper(tx, id, input)
  await recordSignature(tx, deps, ruleExceptionApprovalKindName, {subjectId: followUp.id, partId: id, unitId}, input)
}

async function approveFromPaper(tx: Tx, id: string, {doneOn, signer}: PaperDocumentDetails): Promise<void> {
  const exception = await resultExceptions.locked(tx, id, null)
  if (doneOn > exception.untilOn) throw invalidField('doneOn', 'resultFollowUp.problem.afterEnd')
  await resultExceptions.change(tx, exception, {state: 'approved', approvedOn: doneOn, approver: signer}, 'approved')
}

/**
 * Applies the outcome of an exception's approval request.
 * @throws Refusal forbidden: the signer has an interest in the exception; conflict: its end date has passed
 */
export async function applyExceptionDecision(
  tx: Tx,
  id: string,
  {decisionId, state, on}: ApprovalResult,
  deps: Deps,
): Promise<void> {
  const exception = await resultExceptions.locked(tx, id, null)
  if (state !== 'approved') {
    const next = state === 'returned' || state === 'rejected' ? state : 'withdrawn'
    return resultExceptions.change(tx, exception, {state: next}, next)
  }
  const approver = await requireImpartialApprover(tx, deps, id, decisionId)
  if (on > exception.untilOn) throw conflict('resultFollowUp.problem.afterEnd')
  await resultExceptions.change(tx, exception, {state, approvedOn: on, approver}, state)
}

/** Returns the name of whoever approved an exception. @throws Refusal forbidden if the exception concerns that person */
async function requireImpartialApprover(tx: Tx, deps: Deps, id: string, decisionId: string): Promise<string> {
  const step = (await listDecisionSteps(tx.db, decisionId)).findLast(({outcome}) => outcome === 'approve')
  const approver = step?.signedByName ?? ''
  const concerned = await listExceptionParties({...deps, db: tx.db}, id)
  if (concerned.some((each) => isSamePerson(each, {name: approver, accountId: step?.signedBy ?? null})))
    throw forbidden('resultFollowUp.problem.concerned')
  return approver
}

export async function correctExceptionApprover(tx: Tx, id: string, {decisionId}: SignerCorrection, deps: Deps) {
  const approver = await requireImpartialApprover(tx, deps, id, decisionId)
  await resultExceptions.update(tx, await resultExceptions.locked(tx, id, null), {approver})
}

export async function reopenException(tx: Tx, id: string): Promise<void> {
  const exception = await resultExceptions.locked(tx, id, null)
  const [latest] = await listFollowUpExceptions(tx.db, [exception.followUpId])
  if (latest?.id !== id || exception.revokedOn) throw conflict('resultFollowUp.problem.superseded')
  await resultExceptions.change(tx, exception, {state: 'proposed', approvedOn: null, approver: null}, 'proposed')
}

/** Withdraws the pending request for an exception. If there is none, revokes the exceptions in force, from today. */
export async function endException(tx: Tx, deps: Deps, resultId: string, reason: string): Promise<void> {
  const {followUp} = await lockFollowUp(tx, deps, resultId, 'answer', null)
  const all = await listFollowUpExceptions(tx.db, [followUp.id])
  const request = all.find(isExceptionPending)
  if (request) return withdrawException(tx, request, {reason})
  const inForce = all.filter((each) => isExceptionInForce(each, tx.today))
  if (inForce.length === 0) throw conflict('resultFollowUp.problem.noException')
  for (const each of inForce) await resultExceptions.change(tx, each, {revokedOn: tx.today}, 'revoked', {reason})
}

export const ruleExceptionOnPaperHandler: SignatureHandler = {
  label: 'resultFollowUp.approvedOnPaper',
  subject: followUpSubject,
  power: (typing, {unitId, partId}) => loadExceptionSigningPolicy(typing, unitId, partId),
  titleOf: async ({db}, {partId}) => (await exceptionById(db, partId ?? ''))?.ruleTitle,
  readsAbout: async (deps, {ability}, id) => Boolean(await findVisibleResult(deps, deps.db, ability, id)),
  async mayKeep(db, ability, {subjectId}) {
    const followUp = await followUpById(db, subjectId)
    return followUp !== undefined && canManageFollowUp(listEnabledModulesFromAbility(ability), ability, followUp)
  },
  correct: (tx, {partId}, facts) => approveFromPaper(tx, partId ?? '', facts),
  withdraw: async (tx, {partId}, reason) =>
    withdrawException(tx, await resultExceptions.locked(tx, partId ?? '', null), {reason}),
}
