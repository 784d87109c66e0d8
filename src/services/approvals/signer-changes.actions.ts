// Handles a document that the signer corrected by hand when approving it on paper. The original approval request is set
// aside, the record is edited to match, and the signature is copied to a new request.
import type {Deps, Tx} from '#core'
import {conflict, forbidden, invalidField, orNotFound, pluckIds} from '#lib'
import {readSignatureLines} from '#services/documents'
import {copyFiles, filesOfRecord, nullIfUnreadable, readFilesAsUploads} from '#services/files'
import {
  buildSignerCheckContext,
  type DocumentInterestedParties,
  listPaperSignatures,
  readStatedCapacity,
  updateSignature,
  withdrawSignatures,
} from '#services/signatures'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {listDecisionSteps, lockVisibleDecision, updateDecision, updateDecisionStep} from './decision.store.ts'
import {currentStep, loadApprovalKind, parseNamesAtSubmission} from './decision.ts'
import {type PaperSignatureInput, recordPaperSignatures} from './on-paper.actions.ts'
import {loadRequestConflictsOfInterest} from './paper-signature.ts'
import {isSecretRequest} from './secret-request.ts'
import {findPaperApprovalStep} from './signature-withdrawal.actions.ts'
import {getSignedRequestId} from './signer-changes.ts'
import {buildDecisionEvent} from './steps.ts'
import type {DecisionStepTable} from './tables.ts'

/**
 * Withdraws an approval that was recorded from paper. The approval request keeps its text, signatures and scans as
 * evidence. The caller must set the approved record back to draft.
 * @throws Refusal forbidden unless the actor may withdraw that signature
 */
export async function withdrawPaperApproval(tx: Tx, id: string, reason: string): Promise<void> {
  const decision = await lockVisibleDecision(tx, id)
  const step = await findPaperApprovalStep(tx.db, tx.ability, decision)
  if (!step || !decision.isOwn) throw forbidden()
  await withdrawSignatures(tx, {subjectId: id, partId: step.id})
  const names = JSON.stringify({...parseNamesAtSubmission(decision), supersededOn: tx.today})
  await updateDecision(tx.db, decision, {state: 'recalled', names, differences: null, toAmendSince: null})
  tx.record({...buildDecisionEvent('changed-by-signer', decision), reason})
}

/** Converts a recorded approval back into the input of its form, so that the same signature can be recorded again. */
function toPaperSignatureInput(
  {signedByName, signature, words}: DecisionStepTable,
  signedOn: Day,
): PaperSignatureInput {
  const capacity = readStatedCapacity(readSignatureLines(signature ?? '[]'))
  return {outcome: 'approve', words, returnTo: null, signedOn, signer: signedByName, ...capacity}
}

/**
 * The input for copying a withdrawn paper approval to a new approval request. If `scan` is set, it replaces the old
 * scans. `facts` lists the values that a second person must check against the scan. They are passed in because that
 * person may not be able to open the draft.
 */
type Repetition = {
  withdrawnId: string
  requestId: string
  scan: Upload | null
  facts: NonNullable<DocumentInterestedParties['facts']>
}

/**
 * Copies a paper approval (its signer, date and scans) from a withdrawn request to the new, single-step request that
 * replaces it. The signature is validated again, as if it were newly entered.
 * @throws Refusal conflict; invalid
 */
export async function copyPaperApprovalToNewRequest(
  tx: Tx,
  deps: Deps,
  {withdrawnId, requestId, scan, facts}: Repetition,
): Promise<void> {
  const withdrawn = await lockVisibleDecision(tx, withdrawnId)
  const signed = (await listDecisionSteps(tx.db, withdrawnId)).findLast(({outcome}) => outcome === 'approve')
  if (withdrawn.state !== 'recalled' || !signed?.onPaper || !signed.signedOn) throw conflict('decision.problem.movedOn')
  const request = await lockVisibleDecision(tx, requestId)
  const {subject, subjectId, unitId, matter} = request
  const stake = await loadRequestConflictsOfInterest(buildSignerCheckContext(tx, deps), request)
  // A new scan is required if a second person will verify it, because that person sees only the files submitted with
  // the form.
  if (!scan && (stake.isOwnMatter || stake.alert)) throw invalidField('scan', 'decision.problem.scan')
  const step = orNotFound(currentStep(await listDecisionSteps(tx.db, requestId)))
  const names = JSON.stringify({
    ...parseNamesAtSubmission(request),
    signedRequestId: getSignedRequestId(withdrawn) ?? withdrawnId,
  })
  await updateDecision(tx.db, request, {names, proposedOn: withdrawn.proposedOn})
  await updateDecisionStep(tx.db, step.id, {sinceOn: signed.sinceOn})

  const files = scan ? [] : await filesOfRecord(tx.db, 'Decision', withdrawnId)
  const scans = files.filter(({id}) => signed.scans?.includes(id))
  const reading = {...deps, db: tx.db}
  const stored = await Array.fromAsync(readFilesAsUploads(reading, scans.slice(0, 1))).catch(nullIfUnreadable)
  await recordPaperSignatures(tx, deps, requestId, {
    version: request.version + 1,
    pens: new Map([[step.place, toPaperSignatureInput(signed, signed.signedOn)]]),
    scan: scan ?? stored?.[0] ?? null,
    comparison: {
      facts: [...facts, ...(stake.facts ?? [])],
      about: {subject, subjectId, href: (await loadApprovalKind(deps.modules, matter)).href(subjectId)},
    },
    fieldOf: () => '',
  })
  const secret = await isSecretRequest(reading, request)
  await copyFiles(tx, deps.keys, scans.slice(1), {subject: 'Decision', subjectId: requestId, unitId, secret})
  const scanIds = JSON.stringify(pluckIds(await filesOfRecord(tx.db, 'Decision', requestId)))
  for (const {id} of await listPaperSignatures(tx.db, [requestId])) await updateSignature(tx.db, {id}, {scans: scanIds})
}
