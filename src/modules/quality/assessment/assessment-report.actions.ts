import type {Deps, ReasonOnlyInput, Tx} from '#core'
import {conflict} from '#lib'
import {applyOfficeTemplateEdits} from '#modules/audit'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  compareRequestFacts,
  listRecordDecisions,
  submitForApproval,
  withdrawReturnedRequest,
} from '#services/approvals'
import {archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import type {AssessmentSendingInput} from './assessment.fields.ts'
import {assessments} from './assessment.store.ts'
import {
  assessmentApprovalKindName,
  assessmentSubject,
  isAssessmentReportUnsubmitted,
  isBeingAmended,
} from './assessment.ts'
import {buildAssessmentReportBody, dropImprovementPlan, listAssessmentResultFacts} from './assessment-document.ts'
import {assessmentResultsLetterTemplate} from './assessment-letter.paper.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {readAssessmentReportData} from './read-report.ts'
import {getManuallyEnteredVerdict} from './verdict.ts'

/**
 * Freezes the report and submits it to the governor.
 * @throws Refusal conflict when the assessment is not concluded
 */
export async function proposeAssessment(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ApprovalSubmissionInput,
): Promise<string> {
  const row = await assessments.lockForUpdate(tx, id, 'propose', null)
  if (row.state !== 'concluded') throw conflict('assessment.problem.notConcluded')
  const document = await applyOfficeTemplateEdits(
    tx.db,
    buildAssessmentReportBody(await readAssessmentReportData(tx.db, row)),
    id,
  )
  await assessments.update(tx, row, {state: 'proposed', document: JSON.stringify(document)})
  const decisionId = await submitForApproval(tx, deps, {matter: assessmentApprovalKindName, subjectId: id, ...input})
  assessments.tell(tx, row, 'proposed', {after: {decisionId}})
  return decisionId
}

/**
 * Updates an assessment when the approval request for its report ends. If the governor acknowledged the report, the
 * status becomes `reported`. If the report was returned or recalled, the status goes back to `concluded`, so that the
 * assessment can be reopened.
 */
export async function applyAssessmentDecision(
  tx: Tx,
  id: string,
  {state, on, decisionId}: ApprovalResult,
): Promise<void> {
  const row = await assessments.locked(tx, id, null)
  // An amended report needs a new cover letter, so the earlier letter's number and date are cleared.
  // So does a report that was reopened after its letter was sent.
  const needsNewLetter = isBeingAmended(row) || (row.sentOn !== null && row.sentOn < on)
  const noted = {...(needsNewLetter && {sentOn: null, sentLetter: null}), ...(!isBeingAmended(row) && {reportedOn: on})}
  const changes =
    state === 'noted' ? {state: 'reported' as const, ...noted} : {state: 'concluded' as const, document: null}
  await assessments.change(tx, row, {...changes, decisionId}, state, {after: {day: on}})
}

/**
 * Undoes `applyAssessmentDecision` for a report that the governor noted.
 * @throws Refusal conflict: the report has already been sent to the Department
 */
export async function reopenAssessmentReport(tx: Tx, id: string): Promise<void> {
  const row = await assessments.locked(tx, id, null)
  if (row.state !== 'reported' || row.document === null || row.sentOn !== null)
    throw conflict('decision.problem.tookEffect')
  const [, ...earlier] = await listRecordDecisions(tx.db, assessmentSubject, id)
  const reportedOn = earlier.some(({state}) => state === 'noted') ? row.reportedOn : null
  await assessments.change(tx, row, {state: 'proposed', reportedOn}, 'proposed')
}

/**
 * Records the letter that sent the results to the Department. @throws Refusal conflict when the governor has not seen
 * them; invalid at `sentOn`
 */
export async function recordAssessmentResultsSent(
  tx: Tx,
  deps: Deps,
  id: string,
  {sentOn, sentLetter, version, ...original}: AssessmentSendingInput & SignedOriginalScanInput,
): Promise<void> {
  const row = await assessments.lockForUpdate(tx, id, 'edit', version)
  if (row.reportedOn === null || isBeingAmended(row)) throw conflict('assessment.problem.notReported')
  // Older Mukda versions calculated a verdict automatically. If no person stated a verdict, the calculated verdict is
  // cleared before the letter is first sent.
  const isUnstated =
    row.sentOn === null && getManuallyEnteredVerdict(row, await scoresOfAssessments(tx.db, [id])) === null
  await assessments.change(tx, row, {sentOn, sentLetter, ...(isUnstated && {conclusion: null})}, 'sent')
  const record = {subject: assessmentSubject, subjectId: id, unitId: row.unitId}
  const issued = {subjectId: id, record, on: sentOn, isSamePaper: row.sentOn !== null}
  await archiveSignedDocument(tx, deps, assessmentResultsLetterTemplate, issued, original)
}

/**
 * Withdraws an amendment and restores the report that the governor noted.
 * @throws Refusal conflict: the assessment's results now differ from that report
 */
export const assessmentAmendmentWithdrawal = assessments.withdrawal({
  action: 'propose',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    const noted = (await listRecordDecisions(tx.db, assessmentSubject, row.id)).find(({state}) => state === 'noted')
    if (!noted || !isAssessmentReportUnsubmitted(row)) throw conflict('assessment.problem.state')
    const reported = await readAssessmentReportData(tx.db, row)
    const today = buildAssessmentReportBody(reported)
    if (compareRequestFacts(noted, dropImprovementPlan(today.document), listAssessmentResultFacts(reported)).length > 0)
      throw conflict('assessment.problem.differsFromNoted')
    await withdrawReturnedRequest(tx, assessmentSubject, row.id)
    const restored = {state: 'reported', document: noted.content, decisionId: noted.id} as const
    await assessments.change(tx, row, restored, 'revision-dropped', {reason})
  },
})
