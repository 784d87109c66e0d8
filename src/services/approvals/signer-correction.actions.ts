// Corrects who made a signature that was recorded from paper. The outcome, its date and its effects stay as they are.
import type {Ability, Deps, Reader, Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {readSignatureLines, replaceArchivedSignature} from '#services/documents'
import {filesOfRecord} from '#services/files'
import {withdrawSignatures} from '#services/from-paper'
import type {Upload} from '#web'
import {assertOtherSide, toSignerColumns} from './apply-signature.ts'
import type {SignerCorrection} from './approval-request.ts'
import {
  listDecisionSteps,
  listRecordDecisions,
  lockVisibleDecision,
  updateDecision,
  updateDecisionStep,
} from './decision.store.ts'
import {canRecordPaperSignature, isSuccessfulDecisionState, loadApprovalKind} from './decision.ts'
import {loadOfficeNames} from './office-names.ts'
import {type PaperSignatureInput, storeScan, validateSignatures} from './on-paper.actions.ts'
import {loadRequestConflictsOfInterest, registerStepSignature} from './paper-signature.ts'
import {maskRequestReason} from './remarks.ts'
import {buildSignatureBlockLines} from './signature.ts'
import {assertNotEnteredOnRecord} from './signature-withdrawal.actions.ts'
import {getSignedRequestId} from './signer-changes.ts'
import {buildDecisionEvent} from './steps.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/** Whether a step was signed on paper, and the user could have recorded that signature. */
export const canCorrectSigner = (ability: Ability, decision: DecisionTable, step: DecisionStepTable): boolean =>
  decision.state !== 'recalled' &&
  decision.state !== 'withdrawn' &&
  step.state === 'done' &&
  step.onPaper === 1 &&
  canRecordPaperSignature(ability, decision, step)

/**
 * Checks that a request's signers can still be corrected. Once a later request replaces the document, a further edition
 * of the earlier text would be taken for the current one.
 * @throws Refusal conflict
 */
export async function assertSignerCorrectable(db: Reader, decision: DecisionTable): Promise<void> {
  const {id, matter, subject, subjectId} = decision
  await assertNotEnteredOnRecord(db, decision)
  const later = (await listRecordDecisions(db, subject, subjectId)).filter(
    (each) => each.matter === matter && each.id > id,
  )
  if (later.some(({state}) => state === 'open' || isSuccessfulDecisionState(state)))
    throw conflict('decision.problem.proposedAgain')
}

type Correction = Pick<PaperSignatureInput, 'signer' | 'signerName' | 'signerCapacity' | 'signerPost'> & {
  stepId: string
  scan: Upload | null
  reason: string
  version: number
}

/**
 * Replaces the signer of a step, under the same checks as when the signature was recorded. The record and its archived
 * document follow.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function correctPaperSigner(tx: Tx, deps: Deps, id: string, input: Correction): Promise<void> {
  const {stepId, scan, version} = input
  const decision = await lockVisibleDecision(tx, id)
  const steps = await listDecisionSteps(tx.db, id)
  const step = steps.find((each) => each.id === stepId)
  if (!step?.signedOn || !step.outcome || !canCorrectSigner(tx.ability, decision, step)) throw forbidden()
  if (decision.version !== version) throw conflict('decision.problem.movedOn')
  await assertSignerCorrectable(tx.db, decision)
  const {signedOn, outcome, words, office} = step
  const pen = {...input, signedOn, outcome, words, returnTo: step.returnedTo === null ? null : String(step.returnedTo)}
  const stake = await loadRequestConflictsOfInterest(tx, deps, decision)
  const files = await filesOfRecord(tx.db, 'Decision', id)
  const isScanned = files.some(({storedAt}) => storedAt >= (step.recordedAt ?? ''))
  const [checked] = await validateSignatures(
    tx,
    deps,
    {decision, stake, signed: [step], earliest: signedOn, isScanned},
    {version, pens: new Map([[step.place, pen]]), scan, fieldOf: (part) => part},
  )
  if (!checked) throw forbidden()
  const {signer} = checked
  if (outcome === 'sign') assertOtherSide(steps, step, signer)
  const names = await loadOfficeNames(deps, tx.db, decision.unitId, signedOn)
  const lines = buildSignatureBlockLines(signer.name, office, signer.mandate, names)
  const columns = toSignerColumns(signer, lines)
  if (columns.signature === step.signature && columns.signedBy === step.signedBy)
    throw invalidField('signer', 'decision.problem.sameSigner')
  await withdrawSignatures(tx, {subjectId: id, partId: step.id})
  await registerStepSignature(tx, deps, decision, {...step, signedOn}, {signer, stake})
  for (const each of [step, ...(await listStepsOfSignedMemorandum(tx.db, decision))])
    await updateDecisionStep(tx.db, each.id, columns)
  await updateDecision(tx.db, decision, {})
  if (scan) await storeScan(tx, deps, decision, scan)
  const reason = await maskRequestReason(tx, deps, decision, input.reason)
  tx.record({
    ...buildDecisionEvent('signer-corrected', decision),
    before: {office, signedBy: step.signedByName, capacity: step.capacity},
    after: {office, signedBy: signer.name, capacity: signer.capacity},
    reason,
  })
  if (!isSuccessfulDecisionState(decision.state) || step.kind === 'opinion' || outcome === 'return') return
  const from = {name: step.signedByName, lines: readSignatureLines(step.signature ?? '[]')}
  await correctApprovedRecord(tx, deps, decision, {
    decisionId: id,
    on: signedOn,
    from,
    to: {name: signer.name, lines},
    reason,
  })
}

/** A request that stores a signer's handwritten changes repeats the approval on the slip of an earlier request. */
async function listStepsOfSignedMemorandum(db: Reader, decision: DecisionTable): Promise<DecisionStepTable[]> {
  const signedId = getSignedRequestId(decision)
  return signedId ? (await listDecisionSteps(db, signedId)).filter(({outcome}) => outcome === 'approve') : []
}

async function correctApprovedRecord(
  tx: Tx,
  deps: Deps,
  {matter, subjectId}: DecisionTable,
  correction: SignerCorrection,
): Promise<void> {
  const kind = await loadApprovalKind(deps.modules, matter)
  await kind.correctSigner?.(tx, subjectId, correction, deps)
  if (kind.printed) await replaceArchivedSignature(tx, {kind: kind.printed.name, subjectId}, correction)
}
