import {
  assertVersionUnchanged,
  type Deps,
  hasChangedFields,
  insertOrRejectDuplicate,
  type Reader,
  type ReasonOnlyInput,
  type Tx,
} from '#core'
import {conflict, invalid, invalidField} from '#lib'
import {type DirectoryUnit, isSubunitWithinOffice, loadUnitDirectoryOnDate} from '#modules/personnel'
import {type ApprovalSubmissionInput, submitForApproval, withdrawReturnedRequest} from '#services/approvals'
import type {ProposalAnswers} from '#services/proposed-texts'
import {listPaperEntries} from '#services/signatures'
import {type Day, fiscalYearEnd} from '#thai'
import type {Input} from '#web'
import {buildFieldError} from '#web/fields'
import {assessments, listAssessmentRowsOfReport, listReportAssessments} from '../assessment/assessment.store.ts'
import {controlApprovalTypes, controlComponentsWithConclusion, mapControlComponents, reportSubject} from '../control.ts'
import type {AssessmentTable, ReportTable} from '../tables.ts'
import {findLastApproval} from '../year.store.ts'
import {controlReports, controlReviews, findControlReview} from './report.store.ts'
import {controlReportTexts} from './report.texts.ts'
import {
  type consolidatedReportFields,
  getManagementControlConclusion,
  getReportFirstSentDate,
  isControlReportOpen,
  type MergedReport,
  parseMergedReport,
} from './report.ts'

type AssessmentRequest = {dueOn: Day; agencies: string[]}

/** Lists the province's open agencies that can be asked for an assessment, in directory order. */
export const listAssessableAgencies = async (db: Reader, provinceId: string): Promise<DirectoryUnit[]> =>
  [...(await loadUnitDirectoryOnDate(db)).values()].filter(
    (unit) =>
      unit.provinceId === provinceId &&
      unit.id !== provinceId &&
      !isSubunitWithinOffice(unit) &&
      unit.closedOn === null,
  )

async function createAssessments(tx: Tx, report: Pick<ReportTable, 'id' | 'unitId' | 'fiscalYear'>, ids: string[]) {
  const {id: reportId, unitId: provinceId, fiscalYear} = report
  const called = (await listAssessableAgencies(tx.db, provinceId)).filter(({id}) => ids.includes(id))
  if (called.length < ids.length) throw invalidField('agencies', 'form.choiceUnknown')
  const drafts = called.map(({id: unitId}) => ({unitId, provinceId, reportId, fiscalYear, state: 'draft' as const}))
  if (drafts.length > 0) await assessments.addAll(tx, drafts, 'called')
}

export async function requestAgencyAssessments(
  tx: Tx,
  unitId: string,
  input: AssessmentRequest & {fiscalYear: number},
): Promise<string> {
  const {fiscalYear, dueOn} = input
  const execute = () => controlReports.add(tx, 'edit', {unitId, fiscalYear, dueOn, state: 'collecting'}, 'called')
  const id = await insertOrRejectDuplicate({execute}, () => invalidField('fiscalYear', 'control.problem.there'))
  await createAssessments(tx, {id, unitId, fiscalYear}, input.agencies)
  return id
}

export const isAssessmentBegun = ({version}: AssessmentTable): boolean => version > 1

export const hasReportNoRecordedWork = (report: ReportTable, called: readonly AssessmentTable[]): boolean =>
  parseMergedReport(report) === null && !called.some(isAssessmentBegun)

export async function lockOpenReport(tx: Tx, id: string, version: number | null): Promise<ReportTable> {
  const report = await controlReports.lockForUpdate(tx, id, 'edit', null)
  if (!isControlReportOpen(report)) throw conflict('control.problem.goneUp')
  if (version !== null) assertVersionUnchanged(report, version)
  return report
}

/**
 * Changes the due date and the agencies that are asked for an assessment. An agency that has begun its assessment
 * cannot be removed.
 */
export async function changeAssessmentRequest(
  tx: Tx,
  id: string,
  {dueOn, agencies}: AssessmentRequest,
  version: number,
): Promise<void> {
  const report = await lockOpenReport(tx, id, version)
  const called = await listReportAssessments(tx.db, id)
  const removed = called.filter((it) => !isAssessmentBegun(it) && !agencies.includes(it.unitId))
  const added = agencies.filter((unitId) => !called.some((it) => it.unitId === unitId))
  if (called.length + added.length === removed.length) throw invalidField('agencies', 'form.choiceRequired')
  for (const {agency: _, ...assessment} of removed) await assessments.remove(tx, assessment, 'spared')
  await createAssessments(tx, report, added)
  await controlReports.change(tx, report, {dueOn}, 'call-changed')
  if (removed.length + added.length > 0) await resetReportToCollecting(tx, {...report, dueOn, version: version + 1})
}

/**
 * Deletes a year's report and its assessments, if they were requested by mistake.
 * @throws Refusal conflict: an agency has begun, or the report is merged
 */
export const assessmentRequestWithdrawal = controlReports.withdrawal({
  lock: lockOpenReport,
  async apply(tx, report) {
    const called = await listReportAssessments(tx.db, report.id)
    if (!hasReportNoRecordedWork(report, called)) throw conflict('control.problem.begun')
    for (const {agency: _, ...assessment} of called) await assessments.remove(tx, assessment, 'spared')
    await controlReports.remove(tx, report, 'withdrawn')
  },
})

async function voidReview(tx: Tx, report: ReportTable): Promise<void> {
  const review = await findControlReview(tx.db, report.id)
  if (review?.state !== 'signed') return
  await controlReviews.change(tx, review, {state: 'void'}, 'voided')
  controlReports.tell(tx, report, 'review-voided')
}

/**
 * Returns a report to the `collecting` status and voids its review, because its assessments have changed and must be
 * merged again. The caller must have locked the report.
 */
export async function resetReportToCollecting(tx: Tx, report: ReportTable): Promise<void> {
  if (report.state === 'collecting') await controlReports.update(tx, report, {})
  else await controlReports.change(tx, report, {state: 'collecting'}, 'reopened')
  await voidReview(tx, report)
}

/**
 * Loads the submitted assessments and their rows for merging, with the names of the agencies that have not submitted.
 */
export async function loadAssessmentsToMerge(db: Reader, reportId: string) {
  const called = await listReportAssessments(db, reportId)
  const rows = await listAssessmentRowsOfReport(db, reportId)
  const sent = called.filter(({state}) => state === 'submitted')
  const sheetRows = sent.flatMap(({id, agency}) =>
    rows
      .filter(({assessmentId}) => assessmentId === id)
      .map(({recordedAt: _at, recordedByName: _by, version: _, ...row}) => ({...row, agency})),
  )
  return {sent, lines: sheetRows, missing: called.filter(({state}) => state !== 'submitted').map(({agency}) => agency)}
}

export async function mergeAssessmentsIntoReport(
  tx: Tx,
  deps: Deps,
  id: string,
  input: Input<typeof consolidatedReportFields>,
  version: number,
  answers?: ProposalAnswers,
) {
  const report = await lockOpenReport(tx, id, version)
  const {rows: ticked, verdict: text, addressee, ...typed} = input
  const saved = await controlReportTexts.save(tx, deps, report, typed, answers)
  // A difference that the form could not show yet must not lose the typed text. It stops the submission instead.
  const texts = await controlReportTexts.snapshot(tx, deps, {...report, ...saved})
  const empty = controlComponentsWithConclusion.filter((name) => !texts[name])
  if (empty.length > 0) throw invalid(empty.map((name) => buildFieldError(name, 'form.required')))
  const chosen = new Set(ticked)
  const verdict = text ?? getManagementControlConclusion(parseMergedReport(report)) ?? 'adequate'
  const {sent, lines, missing} = await loadAssessmentsToMerge(tx.db, id)
  const rows = lines.filter((row) => chosen.has(row.id))
  if (rows.length < chosen.size) throw invalidField('rows', 'form.choiceUnknown')
  const leftOut = lines.filter((row) => !chosen.has(row.id))
  const province = (await loadUnitDirectoryOnDate(tx.db)).get(report.unitId)?.name ?? ''
  const merged: MergedReport = {province, rows, leftOut: leftOut.map((row) => row.id), sent: sent.length, missing}
  // Removing the old fingerprints from an otherwise unchanged report would void its review.
  const quoted = report.state !== 'collecting' && parseMergedReport(report)?.quoted
  if (quoted) merged.quoted = quoted
  const called = new Set((await listReportAssessments(tx.db, id)).map(({unitId}) => unitId))
  const uncalled = (await listAssessableAgencies(tx.db, report.unitId)).filter((unit) => !called.has(unit.id)).length
  if (uncalled > 0) merged.uncalled = uncalled
  if (verdict === 'inadequate') merged.inadequate = true
  const amends = parseMergedReport(report)?.amends
  if (amends) merged.amends = amends
  const changes = {...texts, addressee, content: JSON.stringify(merged)}
  if (report.state !== 'collecting' && !hasChangedFields(report, changes)) return
  const after = {verdict, rowsMerged: rows.length, ...(leftOut.length > 0 && {leftOut: leftOut.map(({risk}) => risk)})}
  await controlReports.change(tx, report, {...changes, state: 'merged'}, 'merged', {after})
  await voidReview(tx, report)
}

/**
 * Submits the reviewed report for the governor's signature.
 * @returns the ID of the approval request
 * @throws Refusal conflict: the report has no valid review, or its year is not over
 */
export async function proposeReport(tx: Tx, deps: Deps, id: string, input: ApprovalSubmissionInput, version: number) {
  const report = await lockOpenReport(tx, id, version)
  if (report.state !== 'reviewed') throw conflict('control.problem.notReviewed')
  if (tx.today < fiscalYearEnd(report.fiscalYear)) throw conflict('control.problem.yearNotOver')
  await controlReportTexts.requireReviewed(tx, deps, report)
  await controlReports.change(tx, report, {state: 'proposed'}, 'proposed')
  return submitForApproval(tx, deps, {matter: controlApprovalTypes.certificate, subjectId: id, ...input})
}

type Sending = {letter: string; sentOn: Day; formsSent?: string[]}

/**
 * Records or corrects the letter with which the signed report was sent. Without `formsSent`, the stored list of forms
 * is unchanged.
 */
export async function sendReport(tx: Tx, id: string, {formsSent = [], ...input}: Sending, version: number) {
  const report = await controlReports.lockForUpdate(tx, id, 'edit', version)
  if (report.signedOn === null) throw conflict('control.problem.notSigned')
  const forms = formsSent.length > 0 && {formsSent: JSON.stringify(formsSent)}
  await controlReports.change(tx, report, {...input, ...forms, state: 'sent'}, 'sent')
}

/**
 * Whether a signed report can be reopened for amendment. This does not apply to a report that was signed on paper and
 * entered later: the user withdraws that entry instead.
 */
export const isReportAmendable = async (db: Reader, {id, signedOn}: ReportTable): Promise<boolean> =>
  signedOn !== null && (await listPaperEntries(db, {subject: reportSubject, id})).length === 0

/**
 * Reopens a signed report, so that it can be signed and sent again. Its earlier approval request and archived forms
 * remain.
 * @throws Refusal conflict
 */
export async function amendReport(tx: Tx, id: string, reason: string, version: number): Promise<void> {
  const report = await controlReports.lockForUpdate(tx, id, 'edit', version)
  if (!(await isReportAmendable(tx.db, report))) throw conflict('control.problem.notAmendable')
  const merged = parseMergedReport(report)
  const {state, addressee, signedOn, sentOn, letter} = report
  // Saves the signed content so that it can be restored if this amendment is dropped. Any such backup from an earlier
  // amendment is removed first, so that backups do not nest.
  const signed = JSON.stringify({...merged, amends: merged?.amends && {...merged.amends, before: undefined}})
  const before = {
    report: {
      ...mapControlComponents((name) => report[name]),
      state,
      addressee,
      signedOn,
      sentOn,
      letter,
      content: signed,
    },
    agencies: await agencyVersions(tx.db, id),
    review: (await findControlReview(tx.db, id))?.version ?? 0,
  }
  const amends = {
    reason,
    signedOn: merged?.amends?.signedOn ?? signedOn,
    sentOn: getReportFirstSentDate(report),
    before,
  }
  const unsigned = {signedOn: null, signatureId: null, sentOn: null, letter: null}
  const content = JSON.stringify({...merged, amends})
  await controlReports.change(tx, report, {...unsigned, content, state: 'reviewed'}, 'revised', {reason})
}

const agencyVersions = async (db: Reader, reportId: string): Promise<string> =>
  (await listReportAssessments(db, reportId))
    .map(({id, version}) => `${id}:${version}`)
    .sort()
    .join()

/**
 * Drops an amendment and restores the signed report.
 * @throws Refusal conflict: an agency's assessment or the review has changed since the report was signed
 */
export const controlReportAmendmentWithdrawal = controlReports.withdrawal({
  lock: lockOpenReport,
  async apply(tx, report, {reason}: ReasonOnlyInput) {
    const before = parseMergedReport(report)?.amends?.before
    const review = await findControlReview(tx.db, report.id)
    if (!before || !review) throw conflict('control.problem.noAmendment')
    const isVoid = review.state === 'void'
    // The amendment cannot be discarded if the auditors have edited their review since it began. The review's version
    // shows this. Allow for one increment if the amendment itself voided the review.
    if (
      review.version !== before.review + Number(isVoid) ||
      before.agencies !== (await agencyVersions(tx.db, report.id))
    )
      throw conflict('control.problem.amendedByOthers')
    if (isVoid) await controlReviews.change(tx, review, {state: 'signed'}, 'restored', {reason})
    await withdrawReturnedRequest(tx, reportSubject, report.id)
    // Earlier releases saved the signature's lines with the report's other columns.
    const {signature: _, ...saved} = before.report
    const {signatureId = null} = (await findLastApproval(tx.db, controlApprovalTypes.certificate, report.id)) ?? {}
    await controlReports.change(tx, report, {...saved, signatureId}, 'revision-dropped', {reason})
  },
})
