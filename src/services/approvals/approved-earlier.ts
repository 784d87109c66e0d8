// Records a document that was signed on paper before it was entered in Mukda. Its approval request is stored as already
// decided, on the date of the signature.

import type {Deps, Tx} from '#core'
import {conflict} from '#lib'
import {archiveIssued, readSignatureLines, registryNumberOf} from '#services/documents'
import {assertPast, type PaperFacts, paperFields, requiredScans} from '#services/from-paper'
import type {Day} from '#thai'
import {mentionsName} from '#thai'
import {field} from '#web'
import {supersedeEarlier} from './amendment.actions.ts'
import {decisionsOf, stepsOf, updateDecision, updateStep} from './decision.store.ts'
import {approvalKind, isIssuedState} from './decision.ts'
import {penHolders} from './holders.ts'
import {asNamedOn, officeNames} from './office-names.ts'
import type {RouteTemplate} from './paper.ts'
import {close} from './settle.ts'
import {signatureLines} from './signature.ts'
import {registerApproved} from './signed-original.ts'
import {eventOf} from './steps.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/**
 * The fields of a form that records an approval from paper. The scan is required, because it is the only evidence of
 * the approval.
 */
export const approvalFields = {
  doneOn: paperFields.doneOn,
  paperNumber: paperFields.paperNumber,
  signer: paperFields.signer,
  signerPost: field.text(200, {label: 'decision.earlier.post', help: 'decision.earlier.postHelp', optional: true}),
  scans: requiredScans,
}

/**
 * A handwritten signature. `signerPost` is the signer's own position and type of mandate, if they signed on the post
 * holder's behalf.
 */
type Pen = {doneOn: Day; signer: string; signerPost?: string | null}

/**
 * An approval given on paper before the document was entered. `firstSide` is the first party's signature on a document
 * that two parties sign.
 */
export type EarlierApproval = Pen & {firstSide?: Pen; paperNumber?: string | null}

const outcomes = {
  signature: 'sign',
  information: 'note',
  orders: 'order',
  decision: 'approve',
  opinion: 'agree',
} as const
const endings = {sign: 'approved', note: 'noted', order: 'ordered', approve: 'approved', agree: 'approved'} as const

type Step = Pick<DecisionStepTable, 'office' | 'unitId' | 'matter' | 'amount'>

/** Finds the signer among the holders of the office, by the present name or by the name on the day of the signature. */
async function holderNamed(tx: Tx, deps: Deps, {office, unitId, matter, amount}: Step, {doneOn, signer}: Pen) {
  const holders = await penHolders(deps, tx.db, {office, unitId, matter, amount, proposedBy: null}, doneOn)
  const asThen = await Array.fromAsync(holders, (each) => asNamedOn(deps, tx.db, each, doneOn))
  return [...holders, ...asThen].find(({name}) => mentionsName(signer, name))
}

/** Returns the id of the first approval route whose final step this signer was authorised to sign. */
export async function routeTo(tx: Tx, deps: Deps, routes: RouteTemplate[], paper: Omit<Step, 'office'>, pen: Pen) {
  for (const {id, steps} of routes)
    for (const {office} of steps.slice(-1)) if (await holderNamed(tx, deps, {...paper, office}, pen)) return id
}

/**
 * Returns the signer's capacity and signature lines. If the signer had a recorded mandate, the lines follow that
 * mandate.
 */
async function signatureOf(tx: Tx, deps: Deps, step: DecisionStepTable, pen: Pen) {
  const {capacity = 'holder', mandate = null} = (await holderNamed(tx, deps, step, pen)) ?? {}
  const lines = signatureLines(pen.signer, step.office, mandate, await officeNames(deps, tx.db, step.unitId))
  return {capacity, signature: pen.signerPost && !mandate ? lines.toSpliced(1, 0, pen.signerPost) : lines}
}

/**
 * Marks all steps of a newly stored request as signed on paper, applies the decision to its record and closes the
 * request.
 */
export async function approveEarlier(
  tx: Tx,
  deps: Deps,
  {decision, steps}: {decision: DecisionTable; steps: DecisionStepTable[]},
  approval: EarlierApproval,
): Promise<void> {
  assertPast(tx, approval.doneOn)
  const kind = await approvalKind(deps.modules, decision.matter)
  for (const step of steps) {
    const isLast = step === steps.at(-1)
    const pen = isLast ? approval : (approval.firstSide ?? approval)
    const {doneOn: on, signer} = pen
    const {capacity, signature} = await signatureOf(tx, deps, step, pen)
    const outcome = outcomes[step.kind]
    await updateStep(tx.db, step.id, {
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
    tx.record({...eventOf('signed-on-paper', decision), after})
    if (!isLast) continue
    const state = endings[outcome]
    const ended = {decisionId: decision.id, state, on, office: step.office, words: null, signature}
    await supersedeEarlier(tx, decision)
    await kind.ended(tx, decision.subjectId, ended, deps)
    if (kind.printed) await archiveIssued(tx, deps, kind.printed, decision.subjectId, {on})
    await registerApproved(tx, deps, decision, {letter: approval.paperNumber ?? null})
    await close(tx, decision, state, on)
  }
}

/** Identifies an approved record. `decisionId` selects a specific approval instead of the latest. */
type Approved = {subject: string; subjectId: string; decisionId?: string | null}

/**
 * Loads the request and final step of a record's approval that was recorded from paper.
 * @throws Refusal conflict if the record has been resubmitted since
 */
export async function lastApproval(tx: Tx, {subject, subjectId, decisionId}: Approved) {
  const decision = (await decisionsOf(tx.db, subject, subjectId)).find(({id, state}) =>
    decisionId ? id === decisionId : state !== 'withdrawn',
  )
  const step = decision && (await stepsOf(tx.db, decision.id)).at(-1)
  if (!decision || !step?.onPaper || step.signedBy !== null || !isIssuedState(decision.state))
    throw conflict('decision.earlier.superseded')
  return {decision, step}
}

/**
 * Corrects the date, number and signer of an approval that was recorded from paper. Update the date in the record
 * first, because this archives a new edition of its document.
 * @throws Refusal conflict
 */
export async function correctEarlierApproval(
  tx: Tx,
  deps: Deps,
  record: Approved & {paperNumber?: string | null},
  facts: Pick<PaperFacts, 'doneOn' | 'signer'> & {paperNumber?: string | null},
): Promise<void> {
  const {decision, step} = await lastApproval(tx, record)
  const {doneOn: on} = facts
  const signer = facts.signer ?? step.signedByName ?? ''
  const lines = readSignatureLines(step.signature ?? '[]')
  const signerPost = step.capacity === 'holder' && lines.length > 2 ? (lines[1] ?? null) : null
  const {capacity, signature} = await signatureOf(tx, deps, step, {doneOn: on, signer, signerPost})
  const signed = {signedByName: signer, capacity, signature: JSON.stringify(signature)}
  await updateStep(tx.db, step.id, {...signed, signedOn: on, sinceOn: on})
  await updateDecision(tx.db, decision, {proposedOn: on, closedOn: on})
  tx.record({
    ...eventOf('signed-on-paper', decision),
    before: {signedBy: step.signedByName, signedOn: step.signedOn},
    after: {signedBy: signer, signedOn: on},
  })
  await archiveCorrected(tx, deps, decision, {on})
  if (facts.paperNumber !== undefined && facts.paperNumber !== record.paperNumber)
    await registerApproved(tx, deps, decision, {letter: facts.paperNumber})
}

/** Archives a new edition of a corrected approval's document, keeping its registry number. */
export async function archiveCorrected(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  issued: {on: Day; reason?: string},
) {
  const {printed} = await approvalKind(deps.modules, decision.matter)
  if (!printed) return
  // Given the issue date, the template renders the document as issued instead of the record's current state.
  const asIssued = {...printed, draw: () => printed.draw(deps, tx.db, decision.subjectId, issued.on)}
  const number = await registryNumberOf(tx.db, printed.name, decision.subjectId)
  await archiveIssued(tx, deps, asIssued, decision.subjectId, {...issued, isSamePaper: true})
  if (number) await registerApproved(tx, deps, decision, {letter: number.letter})
}

/**
 * Withdraws an approval that was recorded from paper by mistake. The calling module must reset its own record.
 * @throws Refusal conflict
 */
export async function withdrawEarlierApproval(tx: Tx, record: Approved, reason: string): Promise<void> {
  const {decision} = await lastApproval(tx, record)
  await updateDecision(tx.db, decision, {state: 'withdrawn'})
  tx.record({...eventOf('withdrawn', decision), reason})
}
