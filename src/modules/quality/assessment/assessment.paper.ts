// The memorandum and approval request that submit an assessment's report to the governor.

import {type Reader, translator} from '#core'
import {
  applyOfficeTemplateEdits,
  defineAuditMemorandum,
  deputyApprovalRoute,
  governorApprovalRoute,
  loadAuditUnitNames,
} from '#modules/audit'
import {type ApprovalKind, type ApprovalRequest, diffDocumentLines, listRecordDecisions} from '#services/approvals'
import {assessmentById, assessments} from './assessment.store.ts'
import {assessmentApprovalKindName, assessmentPath, assessmentSubject} from './assessment.ts'
import {buildAssessmentReportBody} from './assessment-document.ts'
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
  async drifted(_deps, db, {subjectId, document}) {
    const row = await assessmentById(db, subjectId)
    if (!row) return []
    const [request] = await listRecordDecisions(db, assessmentSubject, subjectId)
    const body = buildAssessmentReportBody(await readAssessmentReportData(db, row), document)
    return diffDocumentLines(document, await applyOfficeTemplateEdits(db, body, subjectId, request?.id))
  },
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
  const content = await readAssessmentReportContent(db, await assessmentById(db, id))
  if (!content) return null
  const unitName = (await loadAuditUnitNames(db, [content.unitId])).get(content.unitId) ?? ''
  return {...content, unitName, amount: null, asks: 'information'}
}
