import {
  type Action,
  assertVersionUnchanged,
  can,
  type Deps,
  hasChangedFields,
  insertOrRejectDuplicate,
  type Reader,
  type ReasonOnlyInput,
  type Tx,
} from '#core'
import {conflict, invalidField} from '#lib'
import {type DirectoryUnit, isSubunitWithinOffice, loadUnitDirectoryOnDate} from '#modules/personnel'
import {
  type ApprovalSubmissionInput,
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  submitForApproval,
  withdrawPriorPaperApproval,
  withdrawReturnedRequest,
} from '#services/approvals'
import {archiveIssuedDocument} from '#services/documents'
import {listPaperEntries, type PaperActionHandler, recordActionDoneOnPaper} from '#services/from-paper'
import {type Day, fiscalYearEnd} from '#thai'
import type {Input} from '#web'
import {assessments, listAssessmentRowsOfReport, listReportAssessments} from '../assessment/assessment.store.ts'
import {controlApprovalTypes, mapControlComponents, reportSubject, reviewSubject} from '../control.ts'
import {buildCorrectedSignatureColumns, type ControlPaperApproval} from '../from-paper.ts'
import type {AssessmentTable, ReportTable, ReviewTable} from '../tables.ts'
import {chiefAuditorTitle, controlReportPrintTemplates} from './report.paper.ts'
import {controlReports, controlReviews, findControlReview, reportById} from './report.store.ts'
import {
  type consolidatedReportFields,
  getManagementControlConclusion,
  getReportFirstSentDate,
  isControlReportOpen,
  type MergedReport,
  parseMergedReport,
  type ReviewInput,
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

async function lockOpenReport(tx: Tx, id: string, version: number | null): Promise<ReportTable> {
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
  id: string,
  input: Input<typeof consolidatedReportFields>,
  version: number,
) {
  const report = await lockOpenReport(tx, id, version)
  const {rows: chosen, verdict: text, ...texts} = input
  const verdict = text ?? getManagementControlConclusion(parseMergedReport(report)) ?? 'adequate'
  const {sent, lines, missing} = await loadAssessmentsToMerge(tx.db, id)
  const rows = lines.filter((row) => chosen.includes(row.id))
  if (rows.length < chosen.length) throw invalidField('rows', 'form.choiceUnknown')
  const leftOut = lines.filter((row) => !chosen.includes(row.id))
  const province = (await loadUnitDirectoryOnDate(tx.db)).get(report.unitId)?.name ?? ''
  const merged: MergedReport = {province, rows, leftOut: leftOut.map((row) => row.id), sent: sent.length, missing}
  const called = new Set((await listReportAssessments(tx.db, id)).map(({unitId}) => unitId))
  const uncalled = (await listAssessableAgencies(tx.db, report.unitId)).filter((unit) => !called.has(unit.id)).length
  if (uncalled > 0) merged.uncalled = uncalled
  if (verdict === 'inadequate') merged.inadequate = true
  const amends = parseMergedReport(report)?.amends
  if (amends) merged.amends = amends
  const changes = {...texts, content: JSON.stringify(merged)}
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
  const {state, addressee, signedOn, signature, sentOn, letter} = report
  // Saves the signed content so that it can be restored if this amendment is dropped. Any such backup from an earlier
  // amendment is removed first, so that backups do not nest.
  const signed = JSON.stringify({...merged, amends: merged?.amends && {...merged.amends, before: undefined}})
  const before = {
    report: {
      ...mapControlComponents((name) => report[name]),
      state,
      addressee,
      signedOn,
      signature,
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
  const unsigned = {signedOn: null, signature: null, sentOn: null, letter: null}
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
    await controlReports.change(tx, report, before.report, 'revision-dropped', {reason})
  },
})

/**
 * A version that increases with every change to the report or its review, so that the chief audit executive cannot sign
 * an unseen change.
 */
export const getReportAndReviewLockVersion = (report: ReportTable, review: ReviewTable | undefined): number =>
  report.version + (review?.version ?? 0)

async function lockForUpdate(tx: Tx, id: string, action: Action<'ControlReview'>) {
  const report = await controlReports.lockForUpdate(tx, id, 'read', null)
  tx.require(action, reviewSubject, report)
  if (!isControlReportOpen(report)) throw conflict('control.problem.goneUp')
  return {report, review: await findControlReview(tx.db, id)}
}

/** Saves the auditors' review as a draft. A signed review that is changed must be signed again. */
export async function saveControlReviewDraft(tx: Tx, id: string, input: ReviewInput, version: number) {
  const {report, review} = await lockForUpdate(tx, id, 'write')
  if ((review?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (review && !hasChangedFields(review, input)) return
  const draft = {...input, state: 'draft', signedOn: null, signature: null} as const
  await controlReviews.put(tx, review, {...draft, reportId: id, unitId: report.unitId}, 'written')
  if (report.state === 'reviewed') await controlReports.change(tx, report, {state: 'merged'}, 'review-withdrawn')
}

/**
 * Checks that a review's date is not in the future, and not before the assessments that it covers or the signature of
 * the report being amended.
 */
async function assertReviewDay(tx: Tx, report: ReportTable, signedOn: Day): Promise<void> {
  const submissionDays = (await listReportAssessments(tx.db, report.id)).map(({submittedOn}) => submittedOn ?? '')
  const day = [...submissionDays, parseMergedReport(report)?.amends?.signedOn ?? ''].sort().at(-1) ?? ''
  if (signedOn < day || signedOn > tx.today) throw invalidField('signedOn', 'control.problem.reviewedOn', {day})
}

/**
 * Signs the auditors' review of the internal control report (form ปค.6), dated `statedDay` or else today. Signing again
 * with a different date corrects the date.
 */
export async function signReview(tx: Tx, deps: Deps, id: string, version: number, statedDay: Day | null = null) {
  const {report, review} = await lockForUpdate(tx, id, 'sign')
  if (getReportAndReviewLockVersion(report, review) !== version) throw conflict('control.problem.changedUnseen')
  const isRedated = report.state === 'reviewed' && statedDay !== null && statedDay !== review?.signedOn
  if ((report.state !== 'merged' && !isRedated) || !review) throw conflict('control.problem.nothingToSign')
  if (statedDay) await assertReviewDay(tx, report, statedDay)
  const signedOn = statedDay ?? tx.today
  const signature = JSON.stringify([`(${tx.actor.name})`, chiefAuditorTitle])
  await controlReviews.change(tx, review, {state: 'signed', signedOn, signature}, 'signed')
  await controlReports.change(tx, report, {state: 'reviewed'}, 'reviewed')
  await archiveIssuedDocument(tx, deps, controlReportPrintTemplates[6], id, {on: signedOn})
}

function assertSignable(report: ReportTable, doneOn: Day): void {
  if (doneOn < fiscalYearEnd(report.fiscalYear)) throw invalidField('doneOn', 'control.problem.yearNotOver')
  const day = parseMergedReport(report)?.amends?.signedOn
  if (day && doneOn < day) throw invalidField('doneOn', 'control.problem.beforeFirst', {day})
}

/**
 * Records that the governor signed an internal control report on paper. The content stored in Mukda is treated as the
 * signed text only if the agencies' assessments had been merged and reviewed in Mukda by that date. Otherwise the scan
 * is the only record of what was signed.
 */
export async function recordSignedReport(tx: Tx, deps: Deps, id: string, input: ControlPaperApproval, version: number) {
  const report = await lockOpenReport(tx, id, version)
  assertSignable(report, input.doneOn)
  await recordActionDoneOnPaper(tx, deps, 'control-report-signed', {subjectId: id, unitId: report.unitId}, input)
  const reviewedOn = report.state === 'reviewed' && (await findControlReview(tx.db, id))?.signedOn
  const province = (await loadUnitDirectoryOnDate(tx.db)).get(report.unitId)?.name ?? ''
  const merged: MergedReport = {
    province,
    rows: [],
    leftOut: [],
    sent: 0,
    missing: [],
    ...parseMergedReport(report),
    onPaper: true,
  }
  const content = reviewedOn && reviewedOn <= input.doneOn ? report.content : JSON.stringify(merged)
  await controlReports.change(tx, report, {state: 'proposed', content}, 'proposed')
  await submitForApproval(tx, deps, {
    matter: controlApprovalTypes.certificate,
    subjectId: id,
    route: null,
    note: null,
    earlier: input,
  })
}

export const controlReportOnPaperHandler: PaperActionHandler = {
  label: 'control.act.report',
  subject: reportSubject,
  power: createApprovalSigningPolicyLoader(controlApprovalTypes.certificate),
  async mayKeep(db, ability, {subjectId}) {
    const report = await reportById(db, subjectId)
    return report !== undefined && can(ability, 'edit', reportSubject, report)
  },
  async correct(tx, entry, facts, deps) {
    const report = await controlReports.locked(tx, entry.subjectId, null)
    const {doneOn: on} = facts
    assertSignable(report, on)
    if (report.sentOn && report.sentOn < on) throw invalidField('doneOn', 'control.problem.afterSending')
    await controlReports.change(tx, report, buildCorrectedSignatureColumns(report, facts))
    await correctPriorPaperApproval(tx, deps, entry, facts)
    for (const form of [1, 4, 5] as const)
      await archiveIssuedDocument(tx, deps, controlReportPrintTemplates[form], report.id, {on, isSamePaper: true})
  },
  async withdraw(tx, entry, reason) {
    const report = await controlReports.locked(tx, entry.subjectId, null)
    const merged = parseMergedReport(report)
    if (!merged) throw conflict('control.problem.notSigned')
    await withdrawPriorPaperApproval(tx, entry, reason)
    const {onPaper, ...rest} = merged
    // The addressee is set only when the agencies' assessments are merged. A report without an addressee was therefore
    // never merged in Mukda, and has no content to keep.
    const content = report.addressee === null ? null : JSON.stringify(rest)
    const unsigned = {signedOn: null, signature: null, sentOn: null, letter: null, formsSent: null, content}
    await controlReports.change(tx, report, {...unsigned, state: 'reviewed'}, 'changed', {reason})
    if (onPaper) await resetReportToCollecting(tx, await controlReports.locked(tx, report.id, null))
  },
  async follows(db, {subjectId}, t) {
    const report = await reportById(db, subjectId)
    return [{label: t('control.report'), value: report ? t(`control.state.${report.state}`) : null}]
  },
}
