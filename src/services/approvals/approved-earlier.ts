// Records a document that was signed on paper before it was entered in Mukda. Its approval request is stored as already
// decided, on the date of the signature.

import type {Deps, Tx} from '#core'
import {conflict, invalid, orNotFound} from '#lib'
import {archiveIssuedDocument, readSignatureLines} from '#services/documents'
import {
  assertActionDateNotInFuture,
  commonPaperRecordFields,
  describeUnlistedSigner,
  findPeopleNamedInText,
  isSamePerson,
  listSigners,
  loadOfficeNames,
  readStatedCapacity,
  requiredScansField,
  type StatedSigner,
  signerCapacityFields,
  updateSignature,
  validateSignerPost,
} from '#services/signatures'
import {type Day, mentionsName} from '#thai'
import {supersedeEarlierRequests} from './amendment.actions.ts'
import {closeApprovalRequest} from './apply-signature.ts'
import type {ApprovalRouteTemplate} from './approval-request.ts'
import {listDecisionSteps, listRecordDecisions, updateDecision, updateDecisionStep} from './decision.store.ts'
import {isSuccessfulDecisionState, loadApprovalKind} from './decision.ts'
import {compareWithPrintedStep} from './request-signer.ts'
import {registerApprovedOriginal} from './signed-original.ts'
import {buildDecisionEvent} from './steps.ts'
import type {DecisionStepRow, DecisionStepTable, DecisionTable} from './tables.ts'

/**
 * The fields of a form that records an approval from paper. The scan is required, because it is the only evidence of
 * the approval.
 */
export const paperApprovalFields = {
  doneOn: commonPaperRecordFields.doneOn,
  paperNumber: commonPaperRecordFields.paperNumber,
  signer: commonPaperRecordFields.signer,
  ...signerCapacityFields,
  scans: requiredScansField,
}

/** A handwritten signature, as `recordSignature` returns it. */
type EarlierSignature = StatedSigner & {doneOn: Day; signer: string; signatureId: string}

/**
 * An approval that was signed on paper before the document was entered in Mukda. If two parties sign the document,
 * `firstSide` holds the first party's signature.
 */
export type PriorPaperApproval = EarlierSignature & {
  firstSide?: EarlierSignature
  paperNumber?: string | null
}

const outcomes = {
  signature: 'sign',
  information: 'note',
  orders: 'order',
  decision: 'approve',
  opinion: 'agree',
} as const
const endings = {sign: 'approved', note: 'noted', order: 'ordered', approve: 'approved', agree: 'approved'} as const

type Step = Pick<DecisionStepTable, 'office' | 'unitId' | 'matter' | 'amount'>

/** Finds a signer among those who could sign a step, by the name that the person has now or had on that date. */
async function findSignerByName(
  tx: Tx,
  deps: Deps,
  {office, unitId, matter, amount}: Step,
  {doneOn, signer}: {doneOn: Day; signer: string},
) {
  const holders = await listSigners(deps, tx.db, {offices: [office], unitId, matter, amount}, doneOn)
  const named = await findPeopleNamedInText(tx.db, signer, doneOn)
  return (
    holders.find(({name}) => mentionsName(signer, name)) ??
    holders.find((each) => named.length === 1 && named.some((person) => isSamePerson(person, each)))
  )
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
 * Builds the capacity and the lines of a signature on a step. If Mukda has the person's delegation or acting order, they
 * are taken from that order.
 */
async function buildBlock(tx: Tx, deps: Deps, step: Step, paper: Omit<EarlierSignature, 'signatureId'>) {
  const names = await loadOfficeNames(deps, tx.db, step.unitId)
  const {mandate} = (await findSignerByName(tx, deps, step, paper)) ?? {}
  const stated = mandate ? {...paper, signerCapacity: mandate.kind, signerPost: mandate.position} : paper
  const {capacity, lines} = describeUnlistedSigner(stated, step.office, names)
  return {signature: lines, columns: {capacity, mandateId: mandate?.id ?? null, lines: JSON.stringify(lines)}}
}

/**
 * Marks all steps of a newly stored request as signed on paper, applies the decision to its record and closes the
 * request.
 */
export async function recordPriorPaperApproval(
  tx: Tx,
  deps: Deps,
  {decision, steps}: {decision: DecisionTable; steps: DecisionStepRow[]},
  approval: PriorPaperApproval,
): Promise<void> {
  assertActionDateNotInFuture(tx, approval.doneOn)
  const problems = validateSignerPost(approval)
  if (problems.length > 0) throw invalid(problems)
  const kind = await loadApprovalKind(deps.modules, decision.matter)
  for (const step of steps) {
    const isLast = step === steps.at(-1)
    const paper = isLast ? approval : orNotFound(approval.firstSide)
    const {doneOn: on, signer, signatureId} = paper
    const {signature, columns} = await buildBlock(tx, deps, step, paper)
    await updateSignature(tx.db, {id: signatureId}, columns)
    const outcome = outcomes[step.kind]
    await updateDecisionStep(tx.db, step.id, {state: 'done', since: tx.now, sinceOn: on, outcome, signatureId})
    const after = {office: step.office, outcome, signedBy: signer, signedOn: on}
    tx.record({...buildDecisionEvent('signed-on-paper', decision), after})
    if (!isLast) continue
    await compareWithPrintedStep(tx, step, decision.subjectId, signature)
    const state = endings[outcome]
    const ended = {decisionId: decision.id, state, on, office: step.office, words: null, signatureId}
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
  facts: StatedSigner & {doneOn: Day; paperNumber?: string | null | undefined},
): Promise<void> {
  const {decision, step} = await requirePriorPaperApproval(tx, record)
  const {doneOn: on} = facts
  const signer = facts.signer ?? step.signedByName ?? ''
  const former = readSignatureLines(step.signature ?? '[]')
  const formerCapacity = step.unverified !== 0 && signer === step.signedByName ? readStatedCapacity(former) : {}
  // The form still sends the former signer's capacity if a listed signer was chosen instead.
  const isListed = signer !== step.signedByName && (await findSignerByName(tx, deps, step, {doneOn: on, signer}))
  const stated = facts.signerCapacity && !isListed ? facts : formerCapacity
  const {columns} = await buildBlock(tx, deps, step, {...stated, doneOn: on, signer})
  await updateSignature(tx.db, {id: step.signatureId ?? ''}, {...columns, signer, doneOn: on})
  await updateDecisionStep(tx.db, step.id, {sinceOn: on})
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
  await archiveIssuedDocument(tx, deps, asIssued, decision.subjectId, {...issued, isSamePaper: true})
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
