// Records an annual report that the governor noted on paper. The scan is the only record of its content, so no approval
// request or document is created.
import {can, type Deps, type Tx} from '#core'
import {invalidField} from '#lib'
import {createApprovalSigningPolicyLoader} from '#services/approvals'
import {recordSignature, type ScannedPaper, type SignatureHandler} from '#services/signatures'
import {type Day, fiscalYearOf} from '#thai'
import {createDraftAnnualReport} from '../follow-up/annual-report/annual-report.actions.ts'
import {
  annualReportById,
  annualReports,
  findAnnualReportByYear,
} from '../follow-up/annual-report/annual-report.store.ts'
import {annualReportApprovalKey, isFirstDraft} from '../follow-up/annual-report/annual-report.ts'

function assertYearBegun(year: number, doneOn: Day): void {
  if (fiscalYearOf(doneOn) < year) throw invalidField('doneOn', 'auditPaper.problem.beforeYear', {year})
}

/**
 * Records a past year's annual report as noted on paper. An existing draft for that year is reused.
 * @throws Refusal forbidden; invalid
 */
export async function recordAnnualReportFromPaper(
  tx: Tx,
  deps: Deps,
  unitId: string,
  {year, ...paper}: ScannedPaper & {year: number},
) {
  if (year >= fiscalYearOf(tx.today)) throw invalidField('year', 'form.choiceUnknown')
  assertYearBegun(year, paper.doneOn)
  const id =
    (await findAnnualReportByYear(tx.db, unitId, year))?.id ?? (await createDraftAnnualReport(tx, unitId, year))
  const row = await annualReports.lockForUpdate(tx, id, 'propose', null)
  if (!isFirstDraft(row)) throw invalidField('year', 'annualReport.problem.there', {year})
  await annualReports.change(tx, row, {state: 'noted', notedOn: paper.doneOn}, 'noted', {after: {day: paper.doneOn}})
  await recordSignature(tx, deps, 'annual-report-noted', {subjectId: id, unitId}, paper)
  return id
}

export const annualReportNotedOnPaperHandler: SignatureHandler = {
  label: 'auditPaper.act.noted',
  subject: 'AnnualAuditReport',
  power: createApprovalSigningPolicyLoader(annualReportApprovalKey),
  mayKeep: async (_, ability, entry) => can(ability, 'propose', 'AnnualAuditReport', entry),
  async correct(tx, {subjectId}, {doneOn}) {
    const row = await annualReports.locked(tx, subjectId, null)
    assertYearBegun(row.fiscalYear, doneOn)
    await annualReports.update(tx, row, {notedOn: doneOn})
  },
  async withdraw(tx, {subjectId}, reason) {
    const row = await annualReports.locked(tx, subjectId, null)
    await annualReports.change(tx, row, {state: 'draft', notedOn: null}, 'decision-undone', {reason})
  },
  follows: async (db, {subjectId}, t) => [
    {label: t('audit.state.title'), value: t(`audit.state.${(await annualReportById(db, subjectId))?.state}`)},
  ],
}
