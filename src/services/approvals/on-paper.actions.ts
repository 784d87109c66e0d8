// Records signatures made on paper. The date of the signature counts, not the date of entry.

import type {Deps, Tx} from '#core'
import {forbidden, invalid, invalidField, type Problem} from '#lib'
import {compareSubmittedWithPrintout} from '#services/documents'
import {storeFile} from '#services/files'
import {
  buildSignerCheckContext,
  type DocumentInterestedParties,
  describeUnlistedSigner,
  loadOfficeNames,
  recordSignature,
  type StatedSigner,
  scanFileExtensions,
  updateSignature,
} from '#services/signatures'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {buildFieldError} from '#web/fields'
import {applySignature, isRefusingOutcome} from './apply-signature.ts'
import {lockOpenRequest} from './decision.actions.ts'
import {type SignatureInput, validateSignatureInput} from './decision.fields.ts'
import {listDecisionSteps, lockDecision} from './decision.store.ts'
import {
  canRecordPaperSignature,
  currentStep,
  isSuccessfulDecisionState,
  listLatestApprovalSteps,
  loadApprovalKind,
  requestSignedAct,
} from './decision.ts'
import {readMemorandumNumber} from './memorandum-number.ts'
import {checkStepSigner, loadRequestConflictsOfInterest, loadStepSigningPolicy} from './paper-signature.ts'
import {compareWithPrintedStep} from './request-signer.ts'
import {isSecretRequest} from './secret-request.ts'
import {listDocumentsToSign, type RegistryNumberAndSignerChanges, registerApprovedOriginal} from './signed-original.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/** One handwritten signature, as entered from the signed document. */
export type PaperSignatureInput = Omit<SignatureInput, 'version'> & StatedSigner & {signedOn: Day}

/**
 * The signatures recorded from one signed printout. `pens` maps each step's number to its signature, and `fieldOf`
 * returns the form field for a part of a signature.
 */
type SignedPrintout = {
  version: number
  pens: ReadonlyMap<number, PaperSignatureInput>
  scan: Upload | null
  registration?: RegistryNumberAndSignerChanges
  inFolder?: true
  /**
   * Details for the second person who will compare the entered data with the scan. `about` is the record on which that
   * check is shown, and `facts` are the values to compare. Set only if a single form both creates the approval request
   * and records its paper signatures.
   */
  comparison?: Pick<DocumentInterestedParties, 'about' | 'facts'>
  fieldOf(part: string, step: DecisionStepTable): string
}

/**
 * Records the signatures on one printout, from the request's current step onwards, in one transaction.
 * @throws Refusal invalid if a date is in the future or before the request reached the step, a signer was not
 * authorised on that date, an office is skipped, or a required scan is missing
 */
export async function recordPaperSignatures(
  tx: Tx,
  deps: Deps,
  id: string,
  printout: SignedPrintout,
): Promise<DecisionTable> {
  const {decision, steps, step: first} = await lockOpenRequest(tx, id, printout.version)
  const signed = listLatestApprovalSteps(steps).filter(({place}) => place >= first.place && printout.pens.has(place))
  if (signed.length === 0 || !signed.every((step) => canRecordPaperSignature(tx.ability, decision, step)))
    throw forbidden()
  const signatures = await validateSignatures(tx, deps, decision, signed, printout)
  const last = signatures.find(({step}) => step.id === listLatestApprovalSteps(steps).at(-1)?.id)
  if (last && !isRefusingOutcome(last.pen.outcome)) {
    for (const document of await listDocumentsToSign(deps, tx.db, decision))
      await compareSubmittedWithPrintout(tx, deps, document)
    const {step, holder, pen} = last
    const names = await loadOfficeNames(deps, tx.db, step.unitId, pen.signedOn)
    await compareWithPrintedStep(
      tx,
      step,
      decision.subjectId,
      holder?.lines ?? describeUnlistedSigner(pen, step.office, names).lines,
    )
  }

  const signatureIds: string[] = []
  for (const {step, pen, holder, power} of signatures) {
    const now = {decision: (await lockDecision(tx.db, id)) ?? decision, steps: await listDecisionSteps(tx.db, id)}
    if (currentStep(now.steps)?.id !== step.id)
      throw invalid([{field: printout.fieldOf('signedOn', step), message: {key: 'decision.problem.notReached'}}])
    const {signer, signerCapacity, signerPost, signedOn: doneOn} = pen
    const paper = {signer, signerCapacity, signerPost, doneOn, paperNumber: null}
    const on = {subjectId: id, partId: step.id, unitId: step.unitId}
    const {signatureId} = await recordSignature(tx, deps, requestSignedAct, on, paper, {power, holder})
    const signing = {signatureId, accountId: holder?.accountId ?? null, letter: printout.registration?.letter}
    await applySignature(tx, deps, {...now, step}, {...pen, version: now.decision.version}, signing)
    signatureIds.push(signatureId)
  }
  if (printout.scan) {
    const scans = JSON.stringify([await storeRequestScan(tx, deps, decision, printout.scan, printout.inFolder)])
    for (const signatureId of signatureIds) await updateSignature(tx.db, {id: signatureId}, {scans})
  }
  if (printout.registration) await registerSigned(tx, deps, id, printout.registration)
  return decision
}

/**
 * Stores the registry number and the signer's handwritten changes, if any were entered.
 * @throws Refusal invalid if the signatures did not lead to the document being issued
 */
async function registerSigned(
  tx: Tx,
  deps: Deps,
  id: string,
  registration: RegistryNumberAndSignerChanges,
): Promise<void> {
  if (!registration.letter && !registration.signerChanges) return
  const decision = await lockDecision(tx.db, id)
  if (!decision || !isSuccessfulDecisionState(decision.state))
    throw invalidField(registration.letter ? 'letter' : 'signerChanges', 'decision.problem.notIssued')
  // If the user left the memorandum number empty, keep any number that is already stored on the archived document.
  const stored = await readMemorandumNumber(deps, tx.db, decision)
  const letter = registration.letter ?? (stored.edition ? stored.letter : null)
  await registerApprovedOriginal(tx, deps, decision, {...registration, letter})
}

/** Records a signature from paper for the request's current step only, without a scan. */
export async function recordCurrentStepFromPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, ...pen}: PaperSignatureInput & {version: number},
) {
  const {step} = await lockOpenRequest(tx, id, version)
  return recordPaperSignatures(tx, deps, id, {
    version,
    pens: new Map([[step.place, pen]]),
    scan: null,
    fieldOf: (part) => part,
  })
}

/**
 * Checks the dates, the signers' authority and conflicts of interest, and whether a scan is required.
 * @throws Refusal invalid
 */
async function validateSignatures(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  signed: DecisionStepTable[],
  {pens, scan, fieldOf, comparison, inFolder}: SignedPrintout,
) {
  const context = buildSignerCheckContext(tx, deps)
  const stake = {...(await loadRequestConflictsOfInterest(context, decision)), ...comparison}
  const problems: Problem[] = []
  const signatures = []
  let day = signed[0]?.sinceOn ?? decision.proposedOn
  for (const step of signed) {
    const pen = pens.get(step.place) as PaperSignatureInput
    const found = validateSignatureInput(pen, step)
    const refuseDate = (key: string) => found.push(buildFieldError('signedOn', `decision.problem.${key}`, {day}))
    if (pen.signedOn < day) refuseDate(day === decision.proposedOn ? 'beforeProposalDate' : 'beforeProposal')
    else if (pen.signedOn > tx.today) refuseDate('notYet')
    else day = pen.signedOn
    const power = await loadStepSigningPolicy(context, decision, {...step, ...pen}, stake)
    const checked = await checkStepSigner(context, tx.ability, {decision, step, power}, pen, day)
    signatures.push({...checked, step, pen, power})
    problems.push(
      ...[...found, ...checked.problems].map(({field, message}) => ({field: fieldOf(field, step), message})),
    )
  }
  // If the user has a personal interest in a request, its signature cannot be entered as part of a batch. A second
  // person must verify it against the scan, and a batch's scan would also show that person all the other documents.
  if (stake.isOwnMatter && inFolder) problems.push(buildFieldError('scan', 'decision.folder.ownMatter'))
  if (!scan && (stake.isOwnMatter || stake.alert || signatures.some(({needsScan}) => needsScan)))
    problems.push(buildFieldError('scan', 'decision.problem.scan'))
  if (problems.length > 0) throw invalid(problems)
  return signatures
}

/** Stores a scan as a file of a request, and returns its ID. */
export async function storeRequestScan(
  tx: Tx,
  {modules, keys}: Deps,
  decision: DecisionTable,
  {name, content, field}: Upload,
  inFolder = false,
) {
  const owner = {subject: 'Decision', subjectId: decision.id, unitId: decision.unitId}
  // The scan of a whole folder shows the other requests too, and any of them may bear a protected name.
  const mayShowSealedName = inFolder || (await loadApprovalKind(modules, decision.matter)).scanReaders !== undefined
  const isSecret = mayShowSealedName || (await isSecretRequest({db: tx.db, modules}, decision))
  return storeFile(tx, {
    ...owner,
    name,
    content,
    kinds: scanFileExtensions,
    field,
    ...(isSecret && {sealWith: keys}),
  })
}
