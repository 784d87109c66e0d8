// Handles a document that the signer corrected by hand when approving it on paper. The original approval request is set
// aside, the record is edited to match, and the signature is copied to a new request.
import type {Deps, Tx} from '#core'
import {conflict, forbidden, invalidField, orNotFound} from '#lib'
import {readSignatureLines} from '#services/documents'
import {copyFiles, filesOfRecord, nullIfUnreadable, readFilesAsUploads} from '#services/files'
import {type DocumentInterestedParties, withdrawSignatures} from '#services/from-paper'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {listDecisionSteps, lockVisibleDecision, updateDecision, updateDecisionStep} from './decision.store.ts'
import {currentStep, loadApprovalKind, parseNamesAtSubmission} from './decision.ts'
import {withPersonNameOnDate} from './office-names.ts'
import {type PaperSignatureInput, recordPaperSignatures, unlistedSignerOption} from './on-paper.actions.ts'
import {loadRequestConflictsOfInterest} from './paper-signature.ts'
import {listEligibleSigners} from './paper-signers.ts'
import {isSecretRequest} from './secret-request.ts'
import {findPaperApprovalStep} from './signed-day.actions.ts'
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

/**
 * Converts an approval that is already recorded back into input for the 'signed on paper' form, so that the same
 * signature can be recorded again.
 */
async function toPaperSignatureInput(
  {db}: Tx,
  deps: Deps,
  step: DecisionStepTable,
  signedOn: Day,
): Promise<PaperSignatureInput> {
  const {signedBy, signedByName, capacity, words} = step
  const answer = {outcome: 'approve', words, returnTo: null, signedOn} as const
  for (const holder of await listEligibleSigners(deps, db, step, signedOn)) {
    const {name} = await withPersonNameOnDate(deps, db, holder, signedOn)
    if (signedBy ? holder.accountId === signedBy : name === signedByName) return {...answer, signer: holder.id}
  }
  // When someone signs on another's behalf, the signature's second line holds their position and then one word for the
  // capacity in which they sign. Remove that last word to get the position.
  const [, postLine = ''] = readSignatureLines(step.signature ?? '[]')
  const signerPost = postLine.replace(/ \S+$/, '')
  return {...answer, signer: unlistedSignerOption, signerName: signedByName, signerCapacity: capacity, signerPost}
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
  const stake = await loadRequestConflictsOfInterest(tx, deps, request)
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
  // Reuse only the scans uploaded when the approval was recorded, or later. Earlier scans do not show the approval.
  const scans = files.filter(({storedAt}) => storedAt >= (signed.recordedAt ?? ''))
  const reading = {...deps, db: tx.db}
  const stored = await Array.fromAsync(readFilesAsUploads(reading, scans.slice(0, 1))).catch(nullIfUnreadable)
  await recordPaperSignatures(tx, deps, requestId, {
    version: request.version + 1,
    pens: new Map([[step.place, await toPaperSignatureInput(tx, deps, signed, signed.signedOn)]]),
    scan: scan ?? stored?.[0] ?? null,
    comparison: {
      facts: [...facts, ...(stake.facts ?? [])],
      about: {subject, subjectId, href: (await loadApprovalKind(deps.modules, matter)).href(subjectId)},
    },
    fieldOf: () => '',
  })
  const secret = await isSecretRequest(reading, request)
  await copyFiles(tx, deps.keys, scans.slice(1), {subject: 'Decision', subjectId: requestId, unitId, secret})
}
