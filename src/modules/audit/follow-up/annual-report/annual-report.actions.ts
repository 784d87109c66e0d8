import {assertVersionUnchanged, type Deps, insertOrRejectDuplicate, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  listRecordDecisions,
  resolveSubmissionDate,
  submitForApproval,
} from '#services/approvals'
import type {ProposalAnswers} from '#services/proposed-texts'
import {fiscalYearOf} from '#thai'
import {applyOfficeTemplateEdits} from '../../memorandum.ts'
import type {AnnualAuditReportTable} from '../../tables.ts'
import type {AnnualReportTextInput} from './annual-report.fields.ts'
import {annualReports} from './annual-report.store.ts'
import {annualReportTexts} from './annual-report.texts.ts'
import {
  annualReportApprovalKey,
  annualReportTextParts,
  isAnnualReportFromPaper,
  missingAnnualReportParts,
} from './annual-report.ts'
import {annualReportBody} from './annual-report-document.ts'
import {calculateAnnualReportFigures} from './comparison.store.ts'
import {listMissingLines, readLastYearLines} from './last-year-texts.ts'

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

/** Saves the texts of a draft. Last year's text is added to the end of each part for which it was ticked. */
export async function saveAnnualReportText(
  tx: Tx,
  deps: Deps,
  id: string,
  input: Partial<AnnualReportTextInput> & {version: number},
  sentAnswers: ProposalAnswers = {},
): Promise<void> {
  const row = await lockDraftReport(tx, id, 'draft')
  assertVersionUnchanged(row, input.version)
  const typed = Object.fromEntries(annualReportTextParts.map((part) => [part, input[part] ?? null]))
  const answers = {...sentAnswers}
  for (const [part, lines] of await readLastYearLines(deps, tx.db, row)) {
    if (!input[`${part}OfLastYear`]) continue
    // Taking the new proposal would discard the typed text, and last year's lines with it.
    if (answers[part]?.choice === 'take') {
      const texts = await annualReportTexts.read(deps, tx.db, row)
      typed[part] = texts.find((each) => each.part === part)?.proposal?.toString() ?? null
      answers[part] = {choice: 'keep'}
    }
    const text = typed[part] ?? null
    typed[part] = [text, ...listMissingLines(text, lines)].filter(Boolean).join('\n') || null
  }
  await annualReports.change(tx, row, await annualReportTexts.save(tx, deps, row, typed, answers), 'edited')
}

/**
 * Sends the report to the governor, with its figures and proposed texts as of the date of submission.
 * @throws Refusal conflict: a part required by law is missing, or the source of an edited text has changed
 */
export async function proposeAnnualReport(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ApprovalSubmissionInput,
): Promise<string> {
  const row = await lockDraftReport(tx, id, 'propose')
  // The form shows an edited text's difference as of today, so that is checked even if the submission is backdated.
  await annualReportTexts.requireReviewed(tx, deps, row)
  const calculated = await calculateAnnualReportFigures(deps, tx.db, row, resolveSubmissionDate(tx, input))
  const figures = JSON.stringify(calculated)
  const texts = await annualReportTexts.snapshot(tx, deps, {...row, figures})
  if (missingAnnualReportParts({...row, ...texts}).length > 0) throw conflict('annualReport.problem.incomplete')
  const document = await applyOfficeTemplateEdits(tx.db, annualReportBody({...row, ...texts}, calculated), id)
  await annualReports.update(tx, row, {...texts, state: 'proposed', figures, document: JSON.stringify(document)})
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
