import {assertUnchanged, type Deps, unlessThere, type Work} from '#core'
import {conflict, invalidField} from '#lib'
import {type Ended, propose} from '#services/approvals'
import {fiscalYearOf} from '#thai'
import type {AnnualAuditReportTable} from '../tables.ts'
import {annualReports} from './annual-report.store.ts'
import {type AnnualReportText, annualReportMatter, missingOf} from './annual-report.ts'
import {annualReportDocument} from './annual-report-document.ts'
import {figuresOf} from './annual-report-figures.store.ts'

/** @throws Refusal invalid at `year`: it has a report, or has not begun */
export async function beginAnnualReport(work: Work, unitId: string, year: number): Promise<string> {
  work.require('draft', 'AnnualAuditReport', {unitId})
  if (year > fiscalYearOf(work.today)) throw invalidField('year', 'annualReport.problem.notBegun')
  const add = () => annualReports.add(work, 'draft', {unitId, fiscalYear: year, state: 'draft'}, 'drafted')
  return unlessThere({execute: add}, () => invalidField('year', 'annualReport.problem.there', {year}))
}

/** @throws Refusal not-found, forbidden; conflict: it has gone up, or is decided */
async function draftOf(work: Work, id: string, action: 'draft' | 'propose'): Promise<AnnualAuditReportTable> {
  const row = await annualReports.held(work, id, action, null)
  if (row.state !== 'draft') throw conflict('annualReport.problem.notADraft')
  return row
}

export async function writeAnnualReport(work: Work, id: string, {version, ...given}: AnnualReportText): Promise<void> {
  const row = await draftOf(work, id, 'draft')
  assertUnchanged(row, version)
  await annualReports.change(work, row, given, 'edited')
}

/**
 * Sends the report to the governor, with its present figures.
 * @throws Refusal conflict: a part required by law is missing
 */
export async function proposeAnnualReport(
  work: Work,
  deps: Deps,
  id: string,
  given: {route: string | null; note: string | null},
): Promise<string> {
  const row = await draftOf(work, id, 'propose')
  if (missingOf(row).length > 0) throw conflict('annualReport.problem.incomplete')
  const figures = await figuresOf(work.db, row.unitId, row.fiscalYear, work.today)
  await annualReports.update(work, row, {
    state: 'proposed',
    figures: JSON.stringify(figures),
    document: JSON.stringify(annualReportDocument(row, figures)),
  })
  const decisionId = await propose(work, deps, {matter: annualReportMatter, subjectId: id, ...given})
  annualReports.tell(work, row, 'proposed', {after: {decisionId}})
  return decisionId
}

/** A report that is sent back becomes a draft again, because a year has only one report. */
export async function annualReportEnded(work: Work, id: string, ended: Ended): Promise<void> {
  const row = await annualReports.locked(work, id, null)
  const {state, on, decisionId} = ended
  const changes: Partial<AnnualAuditReportTable> =
    state === 'noted' ? {state, notedOn: on} : {state: 'draft', document: null, figures: null}
  await annualReports.change(work, row, {decisionId, ...changes}, state, {after: {day: on}})
}
