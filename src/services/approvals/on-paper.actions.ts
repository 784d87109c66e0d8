// Records signatures made on paper. The date of the signature counts, not the date of entry.

import {type Ability, can, type Deps, type MandateKind, type Tx} from '#core'
import {forbidden, invalid, invalidField, notFound, type Problem} from '#lib'
import {compareSubmittedWithPrintout, type RegistryNumberAndSignerChanges} from '#services/documents'
import {storeFile} from '#services/files'
import {
  buildSignerCheckContext,
  type DocumentInterestedParties,
  findSignerConflict,
  hasInterestInDocument,
  identifySigner,
  isSamePerson,
  removeScans,
  scanFileExtensions,
} from '#services/from-paper'
import type {Day} from '#thai'
import {mentionsName} from '#thai'
import type {Upload} from '#web'
import {applySignature, isRefusingOutcome, type StepSigner} from './apply-signature.ts'
import {lockOpenRequest} from './decision.actions.ts'
import {type SignatureInput, validateSignatureInput} from './decision.fields.ts'
import {findVisibleDecision, listDecisionSteps, lockDecision} from './decision.store.ts'
import {
  canRecordPaperSignature,
  currentStep,
  isSuccessfulDecisionState,
  listLatestApprovalSteps,
  loadApprovalKind,
} from './decision.ts'
import {readMemorandumNumber} from './memorandum-number.ts'
import {loadOfficeNames, withPersonNameOnDate} from './office-names.ts'
import {
  buildApprovalStepSigningPolicy,
  loadRequestConflictsOfInterest,
  registerStepSignature,
} from './paper-signature.ts'
import {type EligibleSigner, listEligibleSigners} from './paper-signers.ts'
import {maskRequestReason} from './remarks.ts'
import {compareWithPrintedStep} from './request-signer.ts'
import {isSecretRequest} from './secret-request.ts'
import {buildSignatureBlockLines} from './signature.ts'
import {listDocumentsToSign, registerApprovedOriginal} from './signed-original.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/** The value of the `signer` field when the signer's name is entered by hand instead of chosen from the list. */
export const unlistedSignerOption = 'typed'

/** One handwritten signature, as entered from the signed document. */
export type PaperSignatureInput = Omit<SignatureInput, 'version'> & {
  signer: string | null
  signedOn: Day
  signerName?: string | null
  signerCapacity?: MandateKind | 'holder' | null
  signerPost?: string | null
}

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
  const stake = {...(await loadRequestConflictsOfInterest(tx, deps, decision)), ...printout.comparison}
  const signatures = await validateSignatures(
    tx,
    deps,
    {decision, stake, signed, earliest: first.sinceOn ?? decision.proposedOn},
    printout,
  )
  const last = signatures.find(({step}) => step.id === listLatestApprovalSteps(steps).at(-1)?.id)
  if (last && !isRefusingOutcome(last.pen.outcome)) {
    for (const document of await listDocumentsToSign(deps, tx.db, decision))
      await compareSubmittedWithPrintout(tx, deps, document)
    const {step, signer} = last
    const names = await loadOfficeNames(deps, tx.db, step.unitId)
    const lines = buildSignatureBlockLines(signer.name, step.office, signer.mandate, names)
    await compareWithPrintedStep(tx, step, decision.subjectId, lines)
  }
  for (const {step, pen, signer} of signatures) {
    const now = {decision: (await lockDecision(tx.db, id)) ?? decision, steps: await listDecisionSteps(tx.db, id)}
    if (currentStep(now.steps)?.id !== step.id)
      throw invalid([{field: printout.fieldOf('signedOn', step), message: {key: 'decision.problem.notReached'}}])
    const signature = {...pen, version: now.decision.version}
    await registerStepSignature(tx, deps, decision, {...step, ...pen}, {signer, stake})
    const letter = printout.registration?.letter
    await applySignature(tx, deps, {...now, step}, signature, {signer, signedOn: pen.signedOn, onPaper: true, letter})
  }
  if (printout.scan) await storeScan(tx, deps, decision, printout.scan, printout.inFolder)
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
  const letter = registration.letter ?? (stored.ownerId === id ? null : stored.letter)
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

type SignedSteps = {
  decision: DecisionTable
  stake: DocumentInterestedParties
  signed: DecisionStepTable[]
  earliest: Day
  /** Set if the request already has a scan of these signatures. */
  isScanned?: boolean
}

/**
 * Checks the dates, the signers' authority and conflicts of interest, and whether a scan is required.
 * @throws Refusal invalid
 */
export async function validateSignatures(
  tx: Tx,
  deps: Deps,
  {decision, stake, signed, earliest, isScanned}: SignedSteps,
  printout: SignedPrintout,
) {
  const {pens, scan, fieldOf} = printout
  const problems: Problem[] = []
  const signatures: {step: DecisionStepTable; pen: PaperSignatureInput; signer: StepSigner | EligibleSigner}[] = []
  let day = earliest
  for (const step of signed) {
    const pen = pens.get(step.place) as PaperSignatureInput
    const found = validateSignatureInput(pen, step)
    const wrong = (field: string, key: string) =>
      found.push({field, message: {key: `decision.problem.${key}`, values: {day}}})
    if (pen.signedOn < day) wrong('signedOn', day === decision.proposedOn ? 'beforeProposalDate' : 'beforeProposal')
    else if (pen.signedOn > tx.today) wrong('signedOn', 'notYet')
    else day = pen.signedOn
    const able = await listEligibleSigners(deps, tx.db, step, day)
    const listed = able.find(({id}) => id === pen.signer)
    const signer =
      pen.signer === unlistedSignerOption
        ? buildUnlistedSigner(pen)
        : listed && (await withPersonNameOnDate(deps, tx.db, listed, day))
    if (!signer) wrong('signer', pen.signer === null ? 'noSigner' : 'notEntitled')
    else signatures.push({step, pen, signer})
    const power = buildApprovalStepSigningPolicy(buildSignerCheckContext(tx, deps), step, stake)
    const barred = listed && findSignerConflict(tx.actor, power, (person) => isSamePerson(person, listed))
    if (barred) found.push({field: 'signer', message: barred})
    if (signer && !listed) {
      const own = [tx.actor.name, ...(step.proposedBy === null ? [] : [decision.proposedByName])]
      const {holder, problem} = await identifySigner(buildSignerCheckContext(tx, deps), power, signer.name, day)
      if (signer.name === '') wrong('signerName', 'noName')
      else if (holder) wrong('signerName', 'listed')
      else if (own.some((name) => mentionsName(signer.name, name))) wrong('signerName', 'ownName')
      else if (problem) found.push({field: 'signerName', message: problem})
      if (signer.mandate?.position === '') wrong('signerPost', 'noPost')
    }
    problems.push(...found.map(({field, message}) => ({field: fieldOf(field, step), message})))
  }
  const needsScan = (step: DecisionStepTable) =>
    !can(tx.ability, 'record', 'DecisionStep', step) || pens.get(step.place)?.signer === unlistedSignerOption
  const isOwn = hasInterestInDocument(tx.actor, stake)
  // If the user has a personal interest in a request, its signature cannot be entered as part of a batch. A second
  // person must verify it against the scan, and a batch's scan would also show that person all the other documents.
  if (isOwn && printout.inFolder) problems.push({field: 'scan', message: {key: 'decision.folder.ownMatter'}})
  // The second person sees only the files that are sent with the form.
  if (!scan && (isOwn || (!isScanned && (stake.alert || signed.some(needsScan)))))
    problems.push({field: 'scan', message: {key: 'decision.problem.scan'}})
  if (problems.length > 0) throw invalid(problems)
  return signatures
}

function buildUnlistedSigner({signerName, signerCapacity, signerPost}: PaperSignatureInput): StepSigner {
  const capacity = signerCapacity ?? 'holder'
  const mandate = capacity === 'holder' ? null : {id: null, kind: capacity, position: signerPost ?? ''}
  return {accountId: null, name: signerName ?? '', capacity, mandate}
}

/**
 * Whether the user may add a scan to a request. This is allowed at any time after a step that the user may record has
 * been signed.
 */
export const canAddRequestScan = (
  ability: Ability,
  decision: DecisionTable,
  steps: readonly DecisionStepTable[],
): boolean => steps.some((step) => step.state === 'done' && canRecordPaperSignature(ability, decision, step))

type NewScan = {scan: Upload; wrongScans: readonly string[]; reason: string | null}

/**
 * Adds a scan to a request and removes the scans marked as wrong. Removal requires that the user may read the request
 * and is not personally affected by it.
 * @throws Refusal not-found, forbidden, invalid
 */
export async function addRequestScan(tx: Tx, deps: Deps, id: string, {scan, ...wrong}: NewScan): Promise<void> {
  const known = await findVisibleDecision(tx.db, tx.ability, id)
  const decision = known && (await lockDecision(tx.db, id))
  if (!decision) throw notFound()
  if (!canAddRequestScan(tx.ability, known, await listDecisionSteps(tx.db, id))) throw forbidden()
  if (wrong.wrongScans.length > 0 && !known.readable) throw forbidden()
  const {concerned = []} = await loadRequestConflictsOfInterest(tx, deps, decision)
  if (wrong.wrongScans.length > 0 && hasInterestInDocument(tx.actor, {concerned}))
    throw invalid([{field: 'wrongScans', message: {key: 'decision.problem.ownScan'}}])
  const reason = wrong.reason && (await maskRequestReason(tx, deps, decision, wrong.reason))
  await removeScans(tx, 'Decision', id, {...wrong, reason})
  await storeScan(tx, deps, decision, scan)
}

export async function storeScan(
  tx: Tx,
  {modules, keys}: Deps,
  decision: DecisionTable,
  {name, content}: Upload,
  inFolder = false,
) {
  const owner = {subject: 'Decision', subjectId: decision.id, unitId: decision.unitId}
  // The scan of a whole folder shows the other requests too, and any of them may bear a protected name.
  const mayShowSealedName = inFolder || (await loadApprovalKind(modules, decision.matter)).scanReaders !== undefined
  const isSecret = mayShowSealedName || (await isSecretRequest({db: tx.db, modules}, decision))
  await storeFile(tx, {
    ...owner,
    name,
    content,
    kinds: scanFileExtensions,
    field: 'scan',
    ...(isSecret && {sealWith: keys}),
  })
}
