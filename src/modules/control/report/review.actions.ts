// Actions that write and sign the auditors' review of the internal control report (form ปค.6).
import {type Action, type Deps, hasChangedFields, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {signRecordOnScreen} from '#services/signatures'
import type {Day} from '#thai'
import {reviewSubject} from '../control.ts'
import type {ReportTable, ReviewTable} from '../tables.ts'
import {chiefAuditorTitle, controlReportPrintTemplates} from './report.paper.ts'
import {controlReports, controlReviews, findControlReview} from './report.store.ts'
import {isControlReportOpen, parseMergedReport, type ReviewInput} from './report.ts'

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
  const draft = {...input, state: 'draft', signedOn: null, signatureId: null} as const
  await controlReviews.put(tx, review, {...draft, reportId: id, unitId: report.unitId}, 'written')
  if (report.state === 'reviewed') await controlReports.change(tx, report, {state: 'merged'}, 'review-withdrawn')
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
  // This is no invariant, because the first report's review also serves an amendment unless it is signed again.
  const day = parseMergedReport(report)?.amends?.signedOn
  if (statedDay && day && statedDay < day) throw invalidField('signedOn', 'control.problem.beforeFirst', {day})
  const signedOn = statedDay ?? tx.today
  const lines = [`(${tx.actor.name})`, chiefAuditorTitle]
  const target = {subject: reviewSubject, subjectId: review.id, unitId: review.unitId}
  const signatureId = await signRecordOnScreen(tx, target, {doneOn: signedOn, lines})
  await controlReviews.change(tx, review, {state: 'signed', signedOn, signatureId}, 'signed', {
    after: {signature: lines},
  })
  await controlReports.change(tx, report, {state: 'reviewed'}, 'reviewed')
  await archiveIssuedDocument(tx, deps, controlReportPrintTemplates[6], id, {on: signedOn})
}
