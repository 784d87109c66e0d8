import {type Action, assertVersionUnchanged, can, type Deps, hasChangedFields, type Reader, type Tx} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {
  buildSignatureBlockLines,
  loadOfficeNames,
  loadUnitHeadSigningPolicy,
  type PaperDocumentDetails,
  recordSignature,
  type ScannedPaper,
  type SignatureHandler,
  signRecordOnScreen,
  updateSignature,
} from '#services/signatures'
import {isSameName} from '#thai'
import {isActingHeadMandate} from '../abilities.ts'
import {assessmentSubject, mapControlComponents, maxControlRows} from '../control.ts'
import {resetReportToCollecting} from '../report/report.actions.ts'
import {controlReports, reportById} from '../report/report.store.ts'
import {isControlReportOpen} from '../report/report.ts'
import type {AssessmentTable, ControlComponents} from '../tables.ts'
import {controlAssessmentTemplate, loadAgencyHeadSigning} from './assessment.paper.ts'
import {
  assessmentById,
  assessments,
  controlAssessmentRows,
  listAssessmentRows,
  listFindingsMissingFromAssessment,
  listRowIdsOfWithdrawnFindings,
  loadAssessmentWithPrevious,
} from './assessment.store.ts'
import {
  type AssessmentRowInput,
  canEditControlAssessment,
  listAssessmentGaps,
  listRowsNotCopiedFromLastYear,
} from './assessment.ts'

/**
 * Locks an assessment for a change. Its report is locked first, which is the lock order everywhere.
 * @throws Refusal conflict: the report has been submitted to the governor
 */
async function lockForUpdate(tx: Tx, id: string, action: Action<'ControlAssessment'>) {
  const seen = orNotFound(await assessments.one(tx.db, tx.ability, id))
  const report = await controlReports.locked(tx, seen.reportId, null)
  const assessment = await assessments.lockForUpdate(tx, id, action, null)
  if (!isControlReportOpen(report)) throw conflict('control.problem.goneUp')
  return {report, assessment}
}

async function lockDraftAssessment(tx: Tx, id: string): Promise<AssessmentTable> {
  const {assessment} = await lockForUpdate(tx, id, 'read')
  if (!canEditControlAssessment(tx.ability, assessment)) throw forbidden()
  if (assessment.state === 'submitted') throw conflict('control.problem.submitted')
  return assessment
}

/**
 * Locks a draft assessment and increments its version, before any of its rows is changed. An agency head who opened the
 * submission form earlier then gets a conflict, instead of submitting rows that they have not seen.
 */
async function lockForRowChange(tx: Tx, id: string): Promise<AssessmentTable> {
  const assessment = await lockDraftAssessment(tx, id)
  await assessments.update(tx, assessment, {})
  return assessment
}

export async function saveAssessmentComponents(
  tx: Tx,
  id: string,
  input: ControlComponents,
  version: number,
): Promise<void> {
  const assessment = await lockDraftAssessment(tx, id)
  assertVersionUnchanged(assessment, version)
  await assessments.change(tx, assessment, input, 'written')
}

export async function addAssessmentRow(tx: Tx, id: string, input: AssessmentRowInput, findingId: string | null = null) {
  const assessment = await lockForRowChange(tx, id)
  if ((await listAssessmentRows(tx.db, id)).length >= maxControlRows) throw conflict('control.problem.tooMany')
  if (
    findingId &&
    !(await listFindingsMissingFromAssessment(tx.db, tx.ability, assessment)).some((it) => it.id === findingId)
  )
    throw conflict('control.problem.findingGone')
  return controlAssessmentRows.add(tx, {...input, assessmentId: id, unitId: assessment.unitId, findingId}, 'row-added')
}

export const assessmentRowCorrection = controlAssessmentRows.correction({parent: lockForRowChange, verb: 'row-changed'})

export const assessmentRowWithdrawal = controlAssessmentRows.withdrawal({
  parent: lockForRowChange,
  async apply(tx, row) {
    if (row.earlierImprovement !== null) throw conflict('control.problem.followUp')
    await controlAssessmentRows.remove(tx, row, 'row-removed')
  },
})

export async function assertFindingWithdrawn(db: Reader, id: string, rowId: string): Promise<void> {
  if (!(await listRowIdsOfWithdrawnFindings(db, id)).includes(rowId)) throw conflict('control.problem.notWithdrawn')
}

/**
 * Keeps a row whose finding was withdrawn, as the agency's own. No text changes, so a submitted assessment stays
 * submitted.
 * @throws Refusal conflict: the row has no withdrawn finding
 */
export async function keepAssessmentRow(tx: Tx, id: string, rowId: string): Promise<void> {
  const {assessment} = await lockForUpdate(tx, id, 'read')
  if (!canEditControlAssessment(tx.ability, assessment)) throw forbidden()
  await assertFindingWithdrawn(tx.db, id, rowId)
  const row = await controlAssessmentRows.locked(tx, rowId, null)
  await controlAssessmentRows.change(tx, row, {findingId: null}, 'row-kept')
}

/**
 * Copies the previous assessment's texts and rows, without overwriting anything. Each copied row must be evaluated
 * again, and its improvement followed up.
 */
export async function copyPreviousAssessment(tx: Tx, id: string): Promise<void> {
  const assessment = await lockDraftAssessment(tx, id)
  const whole = await loadAssessmentWithPrevious(tx.db, assessment)
  const texts = mapControlComponents((name) => assessment[name] ?? whole.earlier?.[name] ?? null)
  const rows = listRowsNotCopiedFromLastYear(whole).map(
    ({id: earlierId, process, risk, control, owner, findingId, ...was}) => ({
      ...{assessmentId: id, unitId: assessment.unitId, process, risk, control, owner, findingId, earlierId},
      earlierImprovement: was.improvement,
    }),
  )
  if (rows.length === 0 && !hasChangedFields(assessment, texts)) throw conflict('control.problem.nothingToCopy')
  await assessments.change(tx, assessment, texts, 'copied')
  if (rows.length > 0) await controlAssessmentRows.addAll(tx, rows, 'row-added')
}

export async function submitAssessment(tx: Tx, deps: Deps, id: string, version: number): Promise<void> {
  const {report, assessment} = await lockForUpdate(tx, id, 'submit')
  if (assessment.state === 'submitted') throw conflict('control.problem.submitted')
  assertVersionUnchanged(assessment, version)
  if (listAssessmentGaps(await loadAssessmentWithPrevious(tx.db, assessment)).length > 0)
    throw conflict('control.problem.incomplete')
  const names = await loadOfficeNames(deps, tx.db, assessment.unitId)
  const mandate = tx.actor.mandates.find(
    (each) => isActingHeadMandate(each) && each.agencyIds.includes(assessment.unitId),
  )
  const lines = buildSignatureBlockLines(tx.actor.name, 'unit-head', mandate ?? null, names)
  const target = {subject: assessmentSubject, subjectId: id, unitId: assessment.unitId}
  const signatureId = await signRecordOnScreen(tx, target, {doneOn: tx.today, lines, mandate})
  const submitted = {state: 'submitted', submittedOn: tx.today, signatureId} as const
  await assessments.change(tx, assessment, submitted, 'submitted', {after: {signature: lines}})
  await archiveIssuedDocument(tx, deps, controlAssessmentTemplate, id, {on: tx.today, reason: assessment.returnedWords})
  await resetReportToCollecting(tx, report)
}

export async function returnAssessment(tx: Tx, id: string, returnedText: string, version: number) {
  const {report, assessment} = await lockForUpdate(tx, id, 'return')
  if (assessment.state !== 'submitted') throw conflict('control.problem.notSubmitted')
  assertVersionUnchanged(assessment, version)
  const undone = {state: 'returned', submittedOn: null, signatureId: null, returnedWords: returnedText} as const
  await assessments.change(tx, assessment, undone, 'returned')
  await resetReportToCollecting(tx, report)
}

async function submitFromPaper(
  tx: Tx,
  deps: Deps,
  assessment: AssessmentTable,
  {doneOn, signer, signatureId}: PaperDocumentDetails & {signatureId: string},
  verb: string,
) {
  const names = await loadOfficeNames(deps, tx.db, assessment.unitId)
  const {signers} = await loadAgencyHeadSigning(deps, tx.db, assessment.unitId, doneOn)
  const acting = signers.find(({name, capacity}) => capacity !== 'holder' && isSameName(name ?? '', signer ?? ''))
  const lines = acting?.lines ?? buildSignatureBlockLines(signer ?? '', 'unit-head', null, names)
  const block = {
    capacity: acting?.capacity ?? 'holder',
    mandateId: acting?.mandate?.id ?? null,
    lines: JSON.stringify(lines),
  }
  await updateSignature(tx.db, {id: signatureId}, {...block, signer, doneOn})
  await assessments.change(tx, assessment, {state: 'submitted', submittedOn: doneOn, signatureId}, verb)
  await archiveIssuedDocument(tx, deps, controlAssessmentTemplate, assessment.id, {
    on: doneOn,
    reason: assessment.returnedWords,
  })
}

/**
 * Records that an agency sent its internal control assessment (forms ปค.4 and ปค.5) as a paper letter. The scan is the
 * official copy, so the secretary types in only the parts needed for the province's report.
 * @throws Refusal conflict: the assessment is already submitted, or has rows copied from last year that may not be in
 * the letter
 */
export async function recordAssessmentFromPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  letter: ScannedPaper,
  version: number,
): Promise<void> {
  const {report, assessment} = await lockForUpdate(tx, id, 'transcribe')
  if (assessment.state === 'submitted') throw conflict('control.problem.submitted')
  assertVersionUnchanged(assessment, version)
  if ((await listAssessmentRows(tx.db, id)).some(({evaluation}) => evaluation === null))
    throw conflict('control.problem.copiedRows')
  const signed = await recordSignature(
    tx,
    deps,
    'control-assessment-sent',
    {subjectId: id, unitId: assessment.unitId},
    letter,
  )
  await submitFromPaper(tx, deps, assessment, signed, 'submitted')
  await resetReportToCollecting(tx, report)
}

/**
 * Checks that an assessment which was submitted by paper letter has not been sent back to the agency since.
 * @throws Refusal conflict: the assessment has been returned since
 */
function assertSubmissionCurrent({submittedOn}: AssessmentTable, {doneOn}: PaperDocumentDetails): void {
  if (submittedOn !== doneOn) throw conflict('control.problem.superseded')
}

export const assessmentSubmissionOnPaperHandler: SignatureHandler = {
  label: 'control.act.assessment',
  subject: assessmentSubject,
  power: async (typing, {unitId}) => ({
    ...(await loadUnitHeadSigningPolicy(typing, unitId ?? '', 'control-assessment-sent')),
    isFromAgency: true,
  }),
  async mayKeep(db, ability, {subjectId}) {
    const assessment = await assessmentById(db, subjectId)
    return assessment !== undefined && can(ability, 'transcribe', assessmentSubject, assessment)
  },
  async correct(tx, entry, facts, deps) {
    const assessment = await assessments.locked(tx, entry.subjectId, null)
    assertSubmissionCurrent(assessment, entry)
    await submitFromPaper(tx, deps, assessment, {...facts, signatureId: entry.id}, 'changed')
  },
  async withdraw(tx, entry, reason) {
    const {report, assessment} = await lockForUpdate(tx, entry.subjectId, 'transcribe')
    assertSubmissionCurrent(assessment, entry)
    await assessments.change(tx, assessment, {state: 'draft', submittedOn: null, signatureId: null}, 'changed', {
      reason,
    })
    await resetReportToCollecting(tx, report)
  },
  async follows(db, {subjectId}, t) {
    const assessment = await assessmentById(db, subjectId)
    const report = assessment && (await reportById(db, assessment.reportId))
    return [{label: t('control.report'), value: report ? t(`control.state.${report.state}`) : null}]
  },
}
