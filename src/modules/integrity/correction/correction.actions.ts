// Corrects and withdraws docket steps. A correction resubmits the step's form against the docket as it was before that
// step. The step keeps its ID and position.
import type {Deps, Reader, Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, Refusal} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {attachUploads, filesOfRecord, filterUploadsByField, readFilesAsUploads, removeFile} from '#services/files'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {releaseExternalDocumentNumber} from '#services/registers'
import {
  buildSignerCheckContext,
  listPaperEntries,
  mistakenlyAttachedScansField,
  recordSignature,
  removeScans,
  signatureById,
  withdrawPaperEntries,
} from '#services/signatures'
import {correctionReason, type RequestState, type Upload} from '#web'
import {docketSteps, listDocketStepRows} from '../docket/docket.store.ts'
import {docketStepSubject} from '../docket/docket.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {lockDocket, lockDocketForAction, refreshDocketState} from '../docket/lock.ts'
import {raiseDocketAlert} from '../docket/oversight.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {listAllAppointedMembers} from '../inquiry/member-sync.ts'
import {findDocketStepKind} from '../kinds.ts'
import {parseStepDate} from '../step/backdating.ts'
import {isDocketOrderStep, registerOrderNumber} from '../step/order-number.ts'
import {docketStepDocumentTemplate} from '../step/paper.ts'
import {loadStepSigningPolicy} from '../step/signer.ts'
import {applyStepEffects} from '../step/step.actions.ts'
import type {DocketStepContext, StepDocument, StepDraft} from '../step/step.ts'
import {parseStepAnswers, parseStepForm} from '../step/step-form.ts'
import {parseStoredStepDocument} from '../step/step-wording.ts'
import {buildStepColumns, buildStepContext} from '../step/step-write.ts'
import {canCorrectDocketStep, canDeleteStepFiles, canWithdrawDocketStep} from './correction.ts'
import {
  listInvalidatedSteps,
  listStepsWithDependents,
  reconstructDocketBeforeStep,
  wereStepPreconditionsMet,
} from './dependencies.ts'
import {dependentStepConflict, markStepsWithdrawnOrRevoked, recalculateDocket} from './retraction.actions.ts'

export const stepCorrectionFields = {wrongScans: mistakenlyAttachedScansField, reason: correctionReason}

export const buildStepCorrectionContext = <A extends DocketStepContext>(now: A, row: DocketStepTable): A => ({
  ...reconstructDocketBeforeStep(findDocketStepKind, now, row),
  fromPaper: Boolean(findDocketStepKind(row.kind)?.signed),
  isCorrection: true,
})

/**
 * Returns the version number of a docket step. Each correction saves a copy of the old step with the state 'corrected'
 * and the same `place`, so the version is the number of those copies plus one.
 */
export const loadStepVersion = async (db: Reader, {docketId, place}: DocketStepTable): Promise<number> =>
  1 + (await listDocketStepRows(db, docketId)).filter((row) => row.state === 'corrected' && row.place === place).length

type SubmittedForm = Pick<RequestState, 'body' | 'uploads'> & {version: number}

/**
 * Corrects a recorded step and recalculates what follows from it.
 * @throws Refusal not-found; forbidden; invalid; conflict if a later step would no longer be valid
 */
export async function correctStep(
  tx: Tx,
  deps: Deps,
  {id, docketId, kind: name}: DocketStepTable,
  sent: SubmittedForm,
) {
  const kind = findDocketStepKind(name)
  const before = await lockDocketForAction(tx, docketId, kind?.by ?? 'edit')
  const row = await docketSteps.locked(tx, id, null)
  const old = before.steps.find((step) => step.id === id)
  if (!kind || !old || !canCorrectDocketStep(row)) throw conflict('docket.problem.stays')
  if (sent.version !== (await loadStepVersion(tx.db, row))) throw conflict('refusal.changed')

  await kind.revert?.(tx, buildStepCorrectionContext(buildStepContext(tx, deps, before), row), old)
  await releaseExternalDocumentNumber(tx, docketStepSubject, id)
  const now = buildStepContext(tx, deps, await lockDocket(tx, docketId))
  const at = {...buildStepCorrectionContext(now, row), today: parseStepDate(now, sent.body.onDay) ?? row.onDay}
  const {answers, problems} = await parseStepAnswers(stepCorrectionFields, sent.body)
  const correction = {wrongScans: [], ...answers} as unknown as {wrongScans: string[]; reason: string}
  if (correction.wrongScans.length > 0 && !canDeleteStepFiles(kind)) throw forbidden()
  const {scanIds, uploads} = await loadRemainingFiles(tx, deps, id, correction.wrongScans)
  const {step, mark} = await parseStepForm(kind, at, sent.body, [...uploads, ...sent.uploads]).catch((error) => {
    throw error instanceof Refusal && error.kind === 'invalid' ? invalid([...error.problems, ...problems]) : error
  })
  if (problems.length > 0) throw invalid(problems)
  preserveMemberKeys(at, old, step)
  step.paper &&= keepStoredSignature(step.paper, row)
  const accusedId = kind.whose?.(step) ?? at.who?.id ?? null
  assertConsistentCorrection(before, old, {...old, accusedId, onDay: step.onDay, details: step.details} as DocketStep)

  const {unitId} = before.docket
  const {reason} = correction
  // Keep the step's old version as an extra row marked 'corrected'. It would otherwise be lost, because the audit trail
  // stores none of a docket's text.
  const copy = {...row, state: 'corrected', paper: null, typed: null, withdrawnReason: reason} as const
  await docketSteps.add(tx, copy, 'step-withdrawn', {unitId})
  await docketSteps.change(tx, row, {...(await buildStepColumns(tx, at, step)), accusedId}, 'step-corrected', {unitId})
  if (isDocketOrderStep(kind, step) && step.letter) await registerOrderNumber(tx, at, id, step.letter)
  // Archive the corrected document with the fixed reason 'recorded incorrectly'. The officer's own reason is not used,
  // because the accused can read the reason on an archived version.
  if (step.paper)
    await archiveIssuedDocument(tx, deps, docketStepDocumentTemplate, id, {
      on: tx.today,
      reason: 'บันทึกผิด',
      isSamePaper: true,
    })

  const record = {subjectId: id, unitId}
  await removeScans(tx, docketStepSubject, id, correction)
  await attachUploads(tx, step.uploads, {...record, subject: docketStepSubject, sealWith: deps.keys})
  const signer = (await signatureById(tx.db, row.signatureId ?? ''))?.signer ?? null
  const isSamePaper = step.onDay === row.onDay && step.letter === row.letter && mark.signer === signer
  const power = at.fromPaper && (await loadStepSigningPolicy(buildSignerCheckContext(tx, deps), kind, at, id))
  // If the step was signed on paper, its signature may have to be recorded again. Any second person's verification and
  // any alert covered only the old content, so they must be repeated for the corrected step.
  if (
    power &&
    (!isSamePaper || power.isOwnMatter || power.alert || filterUploadsByField(sent.uploads, 'scans').length > 0)
  ) {
    // Delete the existing scans, because `recordSignature` below stores them again with the new record of the paper
    // signature.
    for (const scanId of scanIds) await removeFile(tx, scanId)
    await withdrawPaperEntries(tx, {subject: docketStepSubject, id}, reason)
    const {signatureId} = await recordSignature(tx, deps, 'docket-step', record, mark, {power, fileIds: scanIds})
    await docketSteps.update(tx, row, {signatureId})
  } else if (step.onDay !== row.onDay) await logBackdatedActionForAuditors(tx, deps, 'docket-step', record, step.onDay)

  await applyStepEffects(tx, {...at, ...(await refreshDocketState(tx, docketId))}, id)
  await recalculateDocket(tx, deps, findDocketStepKind, before, old)
}

/** A correction does not change who signed. Earlier releases stored the governor's signature in the document itself. */
function keepStoredSignature(paper: StepDocument, row: DocketStepTable): StepDocument {
  const stored = parseStoredStepDocument(row)
  const signature = paper.isSignedForGovernor && !stored?.isSignedForGovernor && stored?.signers?.[0]
  return signature ? {...paper, isSignedForGovernor: false, signers: [signature, ...(paper.signers ?? [])]} : paper
}

/** Loads the step's files, except those in `wrong`, as uploads to resubmit with the correction. */
async function loadRemainingFiles({db}: Tx, {keys}: Deps, id: string, wrong: readonly string[]) {
  const [mark] = await listPaperEntries(db, {subject: docketStepSubject, id})
  const files = (await filesOfRecord(db, docketStepSubject, id)).filter((file) => !wrong.includes(file.id))
  const scanIds = files.flatMap((file) => (mark?.scans.includes(file.id) ? file.id : []))
  const uploads: Upload[] = []
  for (const file of files)
    for await (const upload of readFilesAsUploads({db, keys}, [file]))
      uploads.push({...upload, field: scanIds.includes(file.id) ? 'scans' : 'files'})
  return {scanIds, uploads}
}

/**
 * Preserves committee members' keys through a correction, because later steps refer to them. A replacement takes the
 * key of the member who was named by mistake.
 */
function preserveMemberKeys(at: DocketStepContext, {details: old}: DocketStep, {details}: StepDraft): void {
  if (!('members' in old && 'members' in details)) return
  const isNew = ({key}: {key: string}) => !listAllAppointedMembers(at).some((earlier) => earlier.key === key)
  const personOf = ({officialId, name}: (typeof old.members)[number]) => officialId ?? name
  const seats = old.members.filter(isNew)
  const vacated = seats.filter((seat) => !details.members.map(personOf).includes(personOf(seat)))
  for (const member of details.members.filter(isNew))
    member.key = (seats.find((seat) => personOf(seat) === personOf(member)) ?? vacated.shift() ?? member).key
}

function assertConsistentCorrection(before: Dossier, old: DocketStep, corrected: DocketStep): void {
  const place = before.steps.indexOf(old)
  const after = {...before, steps: before.steps.with(place, corrected)}
  if (
    wereStepPreconditionsMet(findDocketStepKind, before, old) &&
    !wereStepPreconditionsMet(findDocketStepKind, after, corrected)
  )
    throw invalidField('onDay', 'docket.problem.notThen')
  const [groundless] = listInvalidatedSteps(findDocketStepKind, before, after.steps)
  if (groundless) throw dependentStepConflict(groundless)
}

/**
 * The types of step that have no signed document but are essential to a case. Withdrawing such a step raises an alert,
 * just like withdrawing a signed step.
 */
const incriminatingStepKinds: DocketStep['kind'][] = [
  'finding-received',
  'fact-finding-reported',
  'inquiry-reported',
  'resolved',
]

/**
 * Withdraws steps that were recorded by mistake, together with the steps that depend on them.
 * @throws Refusal forbidden; conflict
 */
export async function withdrawMistakenDocketSteps(
  tx: Tx,
  deps: Deps,
  docketId: string,
  ids: readonly string[],
  reason: string,
) {
  const opened = await lockDocketForAction(tx, docketId, 'inquire')
  const retracted = listStepsWithDependents(findDocketStepKind, opened, ids)
  if (retracted.some(({kind}) => !opened.allowed[findDocketStepKind(kind)?.by ?? 'edit'])) throw forbidden()
  const signed = retracted.find(({decisionId}) => decisionId !== null)
  if (signed)
    throw new Refusal('conflict', {key: 'docket.problem.signed', values: {kind: signed.kind, day: signed.onDay}})
  if (!ids.every((id) => retracted.some((step) => step.id === id && canWithdrawDocketStep(step))))
    throw conflict('docket.problem.stays')
  await markStepsWithdrawnOrRevoked(tx, deps, findDocketStepKind, opened, retracted, {state: 'withdrawn', reason})
  const weighty = retracted.filter(
    ({kind}) => findDocketStepKind(kind)?.signed || incriminatingStepKinds.includes(kind),
  )
  const values = {steps: weighty.map(({kind}) => ({key: `docket.step.${kind}`}))}
  if (weighty.length > 0) await raiseDocketAlert(tx, opened, {key: 'dockets.alert.stepsWithdrawn', values})
}
