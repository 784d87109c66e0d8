// The memorandum and approval request that submit an assessment's report to the governor.

import {type Reader, translator} from '#core'
import {auditUnitNames, inOfficeWording, memorandum, throughDeputy, toGovernor} from '#modules/audit'
import {type ApprovalKind, type ApprovalRequest, changedLines, decisionsOf} from '#services/approvals'
import {assessmentById, assessments} from './assessment.store.ts'
import {assessmentMatter, assessmentPath, assessmentSubject} from './assessment.ts'
import {assessmentBody} from './assessment-document.ts'
import {contentNow, readPlanWarnings} from './assessment-letter.paper.ts'
import {assessmentEnded, proposeAssessment, reopenReport} from './assessment-report.actions.ts'
import {reportedOf} from './read-report.ts'
import {scaleCaveat} from './scale-caveat.ts'

export const assessmentSheet = memorandum({
  matter: assessmentMatter,
  subject: assessmentSubject,
  back: assessmentPath,
  draw: async (db, id) => contentNow(db, await assessmentById(db, id)),
  async requireProposer(db, {ability}, id) {
    const {unitId, state} = await assessments.require(db, ability, id, 'propose')
    return {unitId, isDraft: state === 'concluded'}
  },
})

export const assessmentApproval: ApprovalKind = {
  isFromUnitHead: true,
  label: 'assessment.report.one',
  subject: assessmentSubject,
  routes: [toGovernor, throughDeputy],
  href: assessmentPath,
  draw: drawAssessment,
  async drifted(_deps, db, {subjectId, document}) {
    const row = await assessmentById(db, subjectId)
    if (!row) return []
    const [request] = await decisionsOf(db, assessmentSubject, subjectId)
    const body = assessmentBody(await reportedOf(db, row), document)
    return changedLines(document, await inOfficeWording(db, body, subjectId, request?.id))
  },
  earliestDay: async (db, id) => (await assessmentById(db, id))?.completedOn,
  warnings: async ({db}, id, lang) =>
    (await readPlanWarnings(db, id)).map(({key, values}) => translator(lang)(key, values)),
  doubt: scaleCaveat,
  printed: assessmentSheet,
  requireAuthor: assessmentSheet.requireAuthor,
  propose: proposeAssessment,
  ended: assessmentEnded,
  reopen: reopenReport,
}

async function drawAssessment(db: Reader, id: string): Promise<ApprovalRequest | null> {
  const content = await contentNow(db, await assessmentById(db, id))
  if (!content) return null
  const unitName = (await auditUnitNames(db, [content.unitId])).get(content.unitId) ?? ''
  return {...content, unitName, amount: null, asks: 'information'}
}
