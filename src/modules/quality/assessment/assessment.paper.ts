// The memorandum and approval request that submit an assessment's report to the governor.

import {type Reader, translator} from '#core'
import {defineAuditMemorandum, deputyApprovalRoute, governorApprovalRoute, loadAuditUnitNames} from '#modules/audit'
import type {ApprovalKind, ApprovalRequest} from '#services/approvals'
import {assessmentById, assessments} from './assessment.store.ts'
import {assessmentApprovalKindName, assessmentPath, assessmentSubject} from './assessment.ts'
import {buildAssessmentReportBody, listAssessmentReportFacts} from './assessment-document.ts'
import {loadImprovementPlanWarnings, readAssessmentReportContent} from './assessment-letter.paper.ts'
import {applyAssessmentDecision, proposeAssessment, reopenAssessmentReport} from './assessment-report.actions.ts'
import {readAssessmentReportData} from './read-report.ts'
import {loadUnconfirmedScaleWarning} from './scale-caveat.ts'

export const assessmentMemorandumTemplate = defineAuditMemorandum({
  matter: assessmentApprovalKindName,
  subject: assessmentSubject,
  back: assessmentPath,
  draw: async (db, id) => readAssessmentReportContent(db, await assessmentById(db, id)),
  async requireProposer(db, {ability}, id) {
    const {unitId, state} = await assessments.require(db, ability, id, 'propose')
    return {unitId, isDraft: state === 'concluded'}
  },
})

export const assessmentApprovalKind: ApprovalKind = {
  isFromUnitHead: true,
  label: 'assessment.report.one',
  subject: assessmentSubject,
  routes: [governorApprovalRoute, deputyApprovalRoute],
  href: assessmentPath,
  draw: buildApprovalRequest,
  earliestDay: async (db, id) => (await assessmentById(db, id))?.completedOn,
  warnings: async ({db}, id, lang) =>
    (await loadImprovementPlanWarnings(db, id)).map(({key, values}) => translator(lang)(key, values)),
  doubt: loadUnconfirmedScaleWarning,
  printed: assessmentMemorandumTemplate,
  requireAuthor: assessmentMemorandumTemplate.requireAuthor,
  propose: proposeAssessment,
  ended: applyAssessmentDecision,
  reopen: reopenAssessmentReport,
}

async function buildApprovalRequest(db: Reader, id: string): Promise<ApprovalRequest | null> {
  const row = await assessmentById(db, id)
  const content = await readAssessmentReportContent(db, row)
  if (!row || !content) return null
  const reported = await readAssessmentReportData(db, row)
  const unitName = (await loadAuditUnitNames(db, [content.unitId])).get(content.unitId) ?? ''
  return {
    ...content,
    unitName,
    amount: null,
    asks: 'information',
    facts: listAssessmentReportFacts(reported),
    redrawn: buildAssessmentReportBody(reported).document,
  }
}
