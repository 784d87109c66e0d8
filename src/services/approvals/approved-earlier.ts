// Records a document that was signed on paper before it was entered in Mukda. Its approval request is stored as already
// decided, on the date of the signature.

import type {Deps, Tx} from '#core'
import {conflict} from '#lib'
import {archiveIssuedDocument, findRegistryNumber, readSignatureLines} from '#services/documents'
import {
  assertActionDateNotInFuture,
  commonPaperRecordFields,
  type PaperDocumentDetails,
  requiredScansField,
} from '#services/from-paper'
import type {Day} from '#thai'
import {mentionsName} from '#thai'
import {field} from '#web'
import {supersedeEarlierRequests} from './amendment.actions.ts'
import {closeApprovalRequest} from './apply-signature.ts'
import type {ApprovalRouteTemplate} from './approval-request.ts'
import {listDecisionSteps, listRecordDecisions, updateDecision, updateDecisionStep} from './decision.store.ts'
import {isSuccessfulDecisionState, loadApprovalKind} from './decision.ts'
import {loadOfficeNames, withPersonNameOnDate} from './office-names.ts'
import {listEligibleSigners} from './paper-signers.ts'
import {compareWithPrintedStep} from './request-signer.ts'
import {buildSignatureBlockLines} from './signature.ts'
import {registerApprovedOriginal} from './signed-original.ts'
import {buildDecisionEvent} from './steps.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/**
 * The fields of a form that records an approval from paper. The scan is required, because it is the only evidence of
 * the approval.
 */
export const paperApprovalFields = {
  doneOn: commonPaperRecordFields.doneOn,
  paperNumber: commonPaperRecordFields.paperNumber,
  signer: commonPaperRecordFields.signer,
  signerPost: field.text(200, {label: 'decision.earlier.post', help: 'decision.earlier.postHelp', optional: true}),
  scans: requiredScansField,
}

/**
 * A handwritten signature. `signerPost` is the signer's own position and type of mandate, if they signed on the post
 * holder's behalf.
 */
type EarlierSignature = {doneOn: Day; signer: string; signerPost?: string | null}

/**
 * An approval that was signed on paper before the document was entered in Mukda. If two parties sign the document,
 * `firstSide` holds the first party's signature.
 */
export type PriorPaperApproval = EarlierSignature & {firstSide?: EarlierSignature; paperNumber?: string | null}

const outcomes = {
  signature: 'sign',
  information: 'note',
  orders: 'order',
  decision: 'approve',
  opinion: 'agree',
} as const
const endings = {sign: 'approved', note: 'noted', order: 'ordered', approve: 'approved', agree: 'approved'} as const

type Step = Pick<DecisionStepTable, 'office' | 'unitId' | 'matter' | 'amount'>

/**
 * Finds the signer among the people who held the approving position. The entered name may be the person's current name
 * or their name on the date of the signature.
 */
async function findSignerByName(
  tx: Tx,
  deps: Deps,
  {office, unitId, matter, amount}: Step,
  {doneOn, signer}: EarlierSignature,
) {
  const holders = await listEligibleSigners(deps, tx.db, {office, unitId, matter, amount, proposedBy: null}, doneOn)
  const asThen = await Array.fromAsync(holders, (each) => withPersonNameOnDate(deps, tx.db, each, doneOn))
  return [...holders, ...asThen].find(({name}) => mentionsName(signer, name))
}

/** Returns the id of the first approval route whose final step this signer was authorised to sign. */
export async function findRouteForSigner(
  tx: Tx,
  deps: Deps,
  routes: ApprovalRouteTemplate[],
  paper: Omit<Step, 'office'>,
  paperSignature: EarlierSignature,
) {
  for (const {id, steps} of routes)
    for (const {office} of steps.slice(-1))
      if (await findSignerByName(tx, deps, {...paper, office}, paperSignature)) return id
}

/**
 * Returns the capacity in which the person signed (in their own position, acting or by delegation) and the title lines
 * printed under the signature. If Mukda has the person's delegation or acting order, the lines are taken from that
 * order.
 */
async function buildSignature(tx: Tx, deps: Deps, step: DecisionStepTable, paperSignature: EarlierSignature) {
  const {capacity = 'holder', mandate = null} = (await findSignerByName(tx, deps, step, paperSignature)) ?? {}
  const lines = buildSignatureBlockLines(
    paperSignature.signer,
    step.office,
    mandate,
    await loadOfficeNames(deps, tx.db, step.unitId),
  )
  return {
    capacity,
    signature: paperSignature.signerPost && !mandate ? lines.toSpliced(1, 0, paperSignature.signerPost) : lines,
  }
}

/**
 * Marks all steps of a newly stored request as signed on paper, applies the decision to its record and closes the
 * request.
 */
export async function recordPriorPaperApproval(
  tx: Tx,
  deps: Deps,
  {decision, steps}: {decision: DecisionTable; steps: DecisionStepTable[]},
  approval: PriorPaperApproval,
): Promise<void> {
  assertActionDateNotInFuture(tx, approval.doneOn)
  const kind = await loadApprovalKind(deps.modules, decision.matter)
  for (const step of steps) {
    const isLast = step === steps.at(-1)
    const paperSignature = isLast ? approval : (approval.firstSide ?? approval)
    const {doneOn: on, signer} = paperSignature
    const {capacity, signature} = await buildSignature(tx, deps, step, paperSignature)
    const outcome = outcomes[step.kind]
    await updateDecisionStep(tx.db, step.id, {
      state: 'done',
      since: tx.now,
      sinceOn: on,
      outcome,
      signedByName: signer,
      capacity,
      signature: JSON.stringify(signature),
      signedOn: on,
      onPaper: 1,
      recordedAt: tx.now,
      recordedByName: tx.actor.name,
    })
    const after = {office: step.office, outcome, signedBy: signer, signedOn: on}
    tx.record({...buildDecisionEvent('signed-on-paper', decision), after})
    if (!isLast) continue
    await compareWithPrintedStep(tx, step, decision.subjectId, signature)
    const state = endings[outcome]
    const ended = {decisionId: decision.id, state, on, office: step.office, words: null, signature}
    await supersedeEarlierRequests(tx, decision)
    await kind.ended(tx, decision.subjectId, ended, deps)
    if (kind.printed) await archiveIssuedDocument(tx, deps, kind.printed, decision.subjectId, {on})
    await registerApprovedOriginal(tx, deps, decision, {letter: approval.paperNumber ?? null})
    await closeApprovalRequest(tx, decision, state, on)
  }
}

/** Identifies an approved record. `decisionId` selects a specific approval instead of the latest. */
type ApprovedRecord = {subject: string; subjectId: string; decisionId?: string | null}

/**
 * Loads the request and final step of a record's approval that was recorded from paper.
 * @throws Refusal conflict if the record has been resubmitted since
 */
export async function requirePriorPaperApproval(tx: Tx, {subject, subjectId, decisionId}: ApprovedRecord) {
  const decision = (await listRecordDecisions(tx.db, subject, subjectId)).find(({id, state}) =>
    decisionId ? id === decisionId : state !== 'withdrawn',
  )
  const step = decision && (await listDecisionSteps(tx.db, decision.id)).at(-1)
  if (!decision || !step?.onPaper || step.signedBy !== null || !isSuccessfulDecisionState(decision.state))
    throw conflict('decision.earlier.superseded')
  return {decision, step}
}

/**
 * Corrects the date, number and signer of an approval that was recorded from paper, and archives a new edition of the
 * document. The caller must first update the date on the approved record, so that the new edition shows it.
 * @throws Refusal conflict
 */
export async function correctPriorPaperApproval(
  tx: Tx,
  deps: Deps,
  record: ApprovedRecord & {paperNumber?: string | null},
  facts: Pick<PaperDocumentDetails, 'doneOn' | 'signer'> & {paperNumber?: string | null},
): Promise<void> {
  const {decision, step} = await requirePriorPaperApproval(tx, record)
  const {doneOn: on} = facts
  const signer = facts.signer ?? step.signedByName ?? ''
  const lines = readSignatureLines(step.signature ?? '[]')
  const signerPost = step.capacity === 'holder' && lines.length > 2 ? (lines[1] ?? null) : null
  const {capacity, signature} = await buildSignature(tx, deps, step, {doneOn: on, signer, signerPost})
  const signed = {signedByName: signer, capacity, signature: JSON.stringify(signature)}
  await updateDecisionStep(tx.db, step.id, {...signed, signedOn: on, sinceOn: on})
  await updateDecision(tx.db, decision, {proposedOn: on, closedOn: on})
  tx.record({
    ...buildDecisionEvent('signed-on-paper', decision),
    before: {signedBy: step.signedByName, signedOn: step.signedOn},
    after: {signedBy: signer, signedOn: on},
  })
  await archiveCorrectedApproval(tx, deps, decision, {on})
  if (facts.paperNumber !== undefined && facts.paperNumber !== record.paperNumber)
    await registerApprovedOriginal(tx, deps, decision, {letter: facts.paperNumber})
}

/** Archives a new edition of a corrected approval's document, keeping its registry number. */
export async function archiveCorrectedApproval(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  issued: {on: Day; reason?: string},
) {
  const {printed} = await loadApprovalKind(deps.modules, decision.matter)
  if (!printed) return
  // Given the issue date, the template renders the document as issued instead of the record's current state.
  const asIssued = {...printed, draw: () => printed.draw(deps, tx.db, decision.subjectId, issued.on)}
  const number = await findRegistryNumber(tx.db, printed.name, decision.subjectId)
  await archiveIssuedDocument(tx, deps, asIssued, decision.subjectId, {...issued, isSamePaper: true})
  if (number) await registerApprovedOriginal(tx, deps, decision, {letter: number.letter})
}

/**
 * Withdraws an approval that was recorded from paper by mistake. The calling module must reset its own record.
 * @throws Refusal conflict
 */
export async function withdrawPriorPaperApproval(tx: Tx, record: ApprovedRecord, reason: string): Promise<void> {
  const {decision} = await requirePriorPaperApproval(tx, record)
  await updateDecision(tx.db, decision, {state: 'withdrawn'})
  tx.record({...buildDecisionEvent('withdrawn', decision), reason})
}
