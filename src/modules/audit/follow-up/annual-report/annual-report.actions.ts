import {assertVersionUnchanged, type Deps, insertOrRejectDuplicate, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  listRecordDecisions,
  resolveSubmissionDate,
  submitForApproval,
} from '#services/approvals'
import {fiscalYearOf} from '#thai'
import {applyOfficeTemplateEdits} from '../../memorandum.ts'
import type {AnnualAuditReportTable} from '../../tables.ts'
import type {AnnualReportTextInput} from './annual-report.fields.ts'
import {annualReports} from './annual-report.store.ts'
import {annualReportApprovalKey, isAnnualReportFromPaper, missingAnnualReportParts} from './annual-report.ts'
import {annualReportBody} from './annual-report-document.ts'
import {calculateAnnualAuditFigures} from './annual-report-figures.store.ts'

/**
 * Creates the draft annual report for a fiscal year.
 * @throws Refusal invalid at `year`: the year already has a report, or has not begun
 */
export async function createDraftAnnualReport(tx: Tx, unitId: string, year: number): Promise<string> {
  tx.require('draft', 'AnnualAuditReport', {unitId})
  if (year > fiscalYearOf(tx.today)) throw invalidField('year', 'annualReport.problem.notBegun')
  const add = () => annualReports.add(tx, 'draft', {unitId, fiscalYear: year, state: 'draft'}, 'drafted')
  return insertOrRejectDuplicate({execute: add}, () => invalidField('year', 'annualReport.problem.there', {year}))
}

/**
 * Locks an annual audit report that is still a draft, and checks that the user may perform `action` on it.
 * @throws Refusal not-found, forbidden; conflict: the report has been submitted or decided
 */
async function lockDraftReport(tx: Tx, id: string, action: 'draft' | 'propose'): Promise<AnnualAuditReportTable> {
  const row = await annualReports.lockForUpdate(tx, id, action, null)
  if (row.state !== 'draft') throw conflict('annualReport.problem.notADraft')
  return row
}

export async function saveAnnualReportText(
  tx: Tx,
  id: string,
  {version, ...input}: AnnualReportTextInput,
): Promise<void> {
  const row = await lockDraftReport(tx, id, 'draft')
  assertVersionUnchanged(row, version)
  await annualReports.change(tx, row, input, 'edited')
}

/**
 * Sends the report to the governor, with its present figures.
 * @throws Refusal conflict: a part required by law is missing
 */
export async function proposeAnnualReport(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ApprovalSubmissionInput,
): Promise<string> {
  const row = await lockDraftReport(tx, id, 'propose')
  if (missingAnnualReportParts(row).length > 0) throw conflict('annualReport.problem.incomplete')
  const figures = await calculateAnnualAuditFigures(
    deps,
    tx.db,
    row.unitId,
    row.fiscalYear,
    resolveSubmissionDate(tx, input),
  )
  await annualReports.update(tx, row, {
    state: 'proposed',
    figures: JSON.stringify(figures),
    document: JSON.stringify(await applyOfficeTemplateEdits(tx.db, annualReportBody(row, figures), id)),
  })
  const decisionId = await submitForApproval(tx, deps, {matter: annualReportApprovalKey, subjectId: id, ...input})
  annualReports.tell(tx, row, 'proposed', {after: {decisionId}})
  return decisionId
}

/**
 * Updates the annual report when its approval request ends. A returned report becomes a draft again, because a year has
 * only one report.
 */
export async function applyAnnualReportOutcome(tx: Tx, id: string, ended: ApprovalResult): Promise<void> {
  const row = await annualReports.locked(tx, id, null)
  const {state, on, decisionId} = ended
  const changes: Partial<AnnualAuditReportTable> =
    state === 'noted' ? {state, notedOn: row.notedOn ?? on} : {state: 'draft', document: null, figures: null}
  await annualReports.change(tx, row, {decisionId, ...changes}, state, {after: {day: on}})
}

/**
 * Turns a report that the governor has noted into a draft for resubmission. The signed document and its date are kept.
 * @throws Refusal conflict
 */
export async function reviseAnnualReport(tx: Tx, id: string, reason: string): Promise<void> {
  const row = await annualReports.lockForUpdate(tx, id, 'propose', null)
  if (row.state !== 'noted') throw conflict('auditCorrection.problem.notNoted')
  if (isAnnualReportFromPaper(row)) throw conflict('decision.earlier.onRecord')
  await annualReports.change(tx, row, {state: 'draft', document: null, figures: null}, 'revised', {reason})
}

/**
 * Undoes the governor's signature on an annual report, when it was recorded wrongly.
 * @throws Refusal conflict: the report was returned, or is being amended
 */
export async function reopenAnnualReport(tx: Tx, id: string): Promise<void> {
  const row = await annualReports.locked(tx, id, null)
  if (row.state !== 'noted' || isAnnualReportFromPaper(row)) throw conflict('decision.problem.tookEffect')
  const [, ...earlier] = await listRecordDecisions(tx.db, 'AnnualAuditReport', id)
  const notedOn = earlier.some(({state}) => state === 'noted') ? row.notedOn : null
  await annualReports.change(tx, row, {state: 'proposed', notedOn, decisionId: null}, 'decision-undone')
}
