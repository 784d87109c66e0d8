// The annual report as a memorandum to the governor, and its approval type.

import type {Deps, Reader} from '#core'
import {type ApprovalKind, type ApprovalRequest, diffDocumentLines} from '#services/approvals'
import {readDocumentBody} from '#services/documents'
import type {Day} from '#thai'
import {deputyApprovalRoute, governorApprovalRoute} from '../../approval.ts'
import {defineAuditMemorandum} from '../../memorandum.ts'
import {loadAuditUnitNames} from '../../planning/auditor/auditor.store.ts'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {applyAnnualReportOutcome, proposeAnnualReport, reopenAnnualReport} from './annual-report.actions.ts'
import {annualReportById, annualReports} from './annual-report.store.ts'
import {annualReportTexts, resolveAnnualReport} from './annual-report.texts.ts'
import {annualReportApprovalKey, annualReportPath, isAnnualReportFromPaper, readAnnualFigures} from './annual-report.ts'
import {annualReportBody} from './annual-report-document.ts'
import {calculateAnnualReportFigures} from './comparison.store.ts'
import {areMainFindingsWithheld, markMainFindings, withholdMainFindings, withoutAgencies} from './main-findings.ts'

export const annualReportMemoTemplate = defineAuditMemorandum({
  matter: annualReportApprovalKey,
  subject: 'AnnualAuditReport',
  back: annualReportPath,
  markRestricted: markMainFindings,
  async draw(db, id, today, deps) {
    const row = await annualReportById(db, id)
    if (!row || isAnnualReportFromPaper(row)) return null
    return {unitId: row.unitId, title: formatTitle(row), ...(await bodyToday(deps, db, row, today))}
  },
  async requireProposer(db, {ability}, id) {
    const {unitId, state} = await annualReports.require(db, ability, id, 'propose')
    return {unitId, isDraft: state === 'draft'}
  },
})

export const annualReportApproval: ApprovalKind = {
  isFromUnitHead: true,
  label: 'annualReport.one',
  subject: 'AnnualAuditReport',
  routes: [governorApprovalRoute, deputyApprovalRoute],
  href: annualReportPath,
  draw: drawAnnualReport,
  async drifted(deps, db, {subjectId}) {
    const row = await annualReportById(db, subjectId)
    if (!row?.figures) return []
    const frozen = readAnnualFigures(row.figures)
    const now = await calculateAnnualReportFigures(deps, db, row, frozen.asOf)
    // Compare without names, so that renaming an agency or an auditor does not count as a change.
    const unnamed = (rows: object[] = []) =>
      rows
        .map((each) => JSON.stringify({...each, label: ''}))
        .sort()
        .join()
    for (const list of ['byAgency', 'training', 'audits', 'unreturned'] as const)
      if (!frozen[list] || unnamed(now[list]) === unnamed(frozen[list])) Object.assign(now, {[list]: frozen[list]})
    for (const added of [
      'tort',
      'ordered',
      'openVerified',
      'unitStatus',
      'balances',
      'byCategory',
      'comparison',
    ] as const)
      if (!(added in frozen)) delete now[added]
    // A report without a comparison was submitted before texts were proposed.
    const texts = frozen.comparison ? await findChangedProposals(deps, db, row) : {}
    return diffDocumentLines(annualReportBody(row, frozen).document, annualReportBody({...row, ...texts}, now).document)
  },
  async redacted(db, ability, id, {document}) {
    const row = await annualReportById(db, id)
    const blocks = row && areMainFindingsWithheld(ability, row) && withholdMainFindings(document.blocks)
    return blocks ? {...document, blocks} : null
  },
  printed: annualReportMemoTemplate,
  async earliestDay(db, id) {
    const figures = (await annualReportById(db, id))?.figures
    return figures ? readAnnualFigures(figures).asOf : undefined
  },
  propose: proposeAnnualReport,
  ended: applyAnnualReportOutcome,
  reopen: reopenAnnualReport,
}

/** Returns today's proposal for each unedited text of a submitted report that has changed in more than agencies' names. */
async function findChangedProposals(deps: Deps, db: Reader, row: AnnualAuditReportTable) {
  const changed = (await annualReportTexts.read(deps, db, row)).filter(
    ({isEdited, value, proposal}) =>
      !isEdited && withoutAgencies(`${value ?? ''}`) !== withoutAgencies(`${proposal ?? ''}`),
  )
  return Object.fromEntries(changed.map(({part, proposal}) => [part, proposal]))
}

/** Builds the approval request from the report's text as submitted. Returns null before submission. */
async function drawAnnualReport(db: Reader, id: string): Promise<ApprovalRequest | null> {
  const row = await annualReportById(db, id)
  if (!row?.document) return null
  const unitName = (await loadAuditUnitNames(db, [row.unitId])).get(row.unitId) ?? ''
  const title = formatTitle(row)
  const document = readDocumentBody(row.document)
  // The report's figures are stored with the record, and `drifted` compares them.
  const facts = {ปีงบประมาณ: row.fiscalYear}
  return {unitId: row.unitId, unitName, title, amount: null, asks: 'information', document, facts}
}

const formatTitle = ({fiscalYear}: AnnualAuditReportTable): string =>
  `รายงานผลการตรวจสอบภายในประจำปีงบประมาณ พ.ศ. ${fiscalYear}`

/** Returns the report's body as submitted or, for a draft, as calculated today. */
async function bodyToday(deps: Deps, db: Reader, row: AnnualAuditReportTable, today: Day) {
  if (row.document) return {document: readDocumentBody(row.document)}
  return annualReportBody(
    await resolveAnnualReport(deps, db, row),
    await calculateAnnualReportFigures(deps, db, row, today),
  )
}
