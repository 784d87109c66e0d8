// The engagement report as a memorandum to the governor, and its approval type.

import type {Reader} from '#core'
import {type ApprovalKind, type ApprovalRequest, assessDutyWaiverConflictOfInterest} from '#services/approvals'
import {readDocumentBody} from '#services/documents'
import {bangkokDay, type Day} from '#thai'
import {deputyApprovalRoute, governorApprovalRoute} from '../../approval.ts'
import {defineAuditMemorandum} from '../../memorandum.ts'
import {loadAuditUnitNames} from '../../planning/auditor/auditor.store.ts'
import {isReportedOnPaper} from '../engagement/at-report.ts'
import {requireEngagementAuthor} from '../engagement/authorship.ts'
import {type EngagementRow, engagementById} from '../engagement/engagement.store.ts'
import {isConsulting} from '../engagement/engagement.ts'
import {readEngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {
  applyEngagementReportOutcome,
  correctReportSubmissionDate,
  proposeEngagementReport,
  reopenEngagementReport,
} from './report.actions.ts'
import {listEngagementReports} from './report.store.ts'
import {resolveReport} from './report.texts.ts'
import {
  buildReviewMethodDisclosure,
  engagementReportApprovalKey,
  engagementReportPath,
  isReportDecided,
} from './report.ts'
import {buildEngagementReportBody, describeEditableReportParts} from './report-document.ts'
import {listChangesSinceDecision} from './report-since.page.ts'
import {summariseReport} from './report-summary.page.ts'

export const engagementReportMemo = defineAuditMemorandum({
  matter: engagementReportApprovalKey,
  subject: 'Engagement',
  namesProposer: true,
  back: engagementReportPath,
  hasPaperForm: true,
  draw: drawReport,
  async requireProposer(db, caller, id, deps) {
    const {unitId} = await requireEngagementAuthor(deps, db, caller, id, 'propose')
    const [latest] = await listEngagementReports(db, id)
    return {unitId, isDraft: latest?.state === 'draft'}
  },
})

export const engagementReportApproval: ApprovalKind = {
  isFromUnitHead: true,
  label: 'report.one',
  subject: 'Engagement',
  routes: [governorApprovalRoute, deputyApprovalRoute],
  href: engagementReportPath,
  draw: (db, id) => drawReport(db, id),
  summarise: summariseReport,
  printed: engagementReportMemo,
  requireAuthor: engagementReportMemo.requireAuthor,
  since: listChangesSinceDecision,
  stake: async (typing, id) =>
    (await listEngagementReports(typing.db, id)).slice(1).some(isReportDecided)
      ? assessDutyWaiverConflictOfInterest(typing)
      : {},
  redate: correctReportSubmissionDate,
  propose: proposeEngagementReport,
  ended: applyEngagementReportOutcome,
  reopen: reopenEngagementReport,
}

/**
 * Builds the approval request for the report's latest version, from its frozen text if it was submitted, or else from
 * the current records.
 */
async function drawReport(db: Reader, engagementId: string, today?: Day): Promise<ApprovalRequest | null> {
  const engagement = await engagementById(db, engagementId)
  const [report] = await listEngagementReports(db, engagementId)
  if (!engagement || !report || isReportedOnPaper(engagement)) return null
  const unitName = (await loadAuditUnitNames(db, [engagement.unitId])).get(engagement.unitId) ?? ''
  const more = report.edition > 1 ? ` ฉบับที่ ${report.edition}` : ''
  const file = await readEngagementWithRelatedRecords(
    db,
    engagement,
    engagement.startedOn ?? bangkokDay(engagement.recordedAt),
  )
  const draft = {
    ...(await resolveReport(db, report, today ?? bangkokDay(report.recordedAt))),
    disclosure: buildReviewMethodDisclosure(file),
  }
  return {
    unitId: engagement.unitId,
    unitName,
    title: `${reportTitle(engagement)}${more}`,
    amount: null,
    asks: draft.orders.length > 0 ? 'orders' : 'information',
    ...(report.document
      ? {document: readDocumentBody(report.document)}
      : await buildEngagementReportBody(db, file, draft, null)),
    ...(await describeEditableReportParts(db, file)),
  }
}

/** Builds the report's subject line. If the engagement's title already starts with the verb, it is not added again. */
function reportTitle(engagement: EngagementRow): string {
  const {title} = engagement
  const verb = isConsulting(engagement) ? 'ให้คำปรึกษา' : 'ตรวจสอบ'
  return title.startsWith(verb) ? `รายงานผลการ${title}` : `รายงานผลการ${verb}: ${title}`
}
