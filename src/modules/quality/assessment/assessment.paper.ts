// The report of an assessment on its way to the governor.

import type {Reader} from '#core'
import {auditUnitNames, memorandum, throughDeputy, toGovernor} from '#modules/audit'
import {type ApprovalKind, type ApprovalRequest, changedLines, type DocumentBody} from '#services/approvals'
import {assessmentById} from './assessment.store.ts'
import {assessmentMatter, assessmentPath, assessmentSubject} from './assessment.ts'
import {assessmentDocument, assessmentTitle} from './assessment-document.ts'
import {contentNow} from './assessment-letter.paper.ts'
import {assessmentEnded, proposeAssessment, reopenReport} from './assessment-report.actions.ts'
import {reportedOf} from './read-report.ts'

export const assessmentSheet = memorandum({
  matter: assessmentMatter,
  subject: assessmentSubject,
  back: assessmentPath,
  draw: async (db, id) => contentNow(db, await assessmentById(db, id)),
})

export const assessmentApproval: ApprovalKind = {
  label: 'assessment.report.one',
  subject: assessmentSubject,
  routes: [toGovernor, throughDeputy],
  href: assessmentPath,
  draw: drawAssessment,
  async drifted(_deps, db, {subjectId, document}) {
    const row = await assessmentById(db, subjectId)
    return row ? changedLines(document, assessmentDocument(await reportedOf(db, row))) : []
  },
  printed: assessmentSheet,
  propose: proposeAssessment,
  ended: assessmentEnded,
  reopen: reopenReport,
}

/** Draws the report as it was proposed; null before that. */
async function drawAssessment(db: Reader, id: string): Promise<ApprovalRequest | null> {
  const row = await assessmentById(db, id)
  if (!row?.document) return null
  const unitName = (await auditUnitNames(db, [row.unitId])).get(row.unitId) ?? ''
  const document = JSON.parse(row.document) as DocumentBody
  return {unitId: row.unitId, unitName, title: assessmentTitle(row), amount: null, asks: 'information', document}
}
