import type {Translate} from '#core'
import {paperApprovalFields} from '#services/approvals'
import {commonPaperRecordFields, requiredScansField} from '#services/signatures'
import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError} from '#web/fields'
import {listPublicationProblems} from '../planning/planning.invariants.ts'

export const approvalAndPublicationFields = {
  ...paperApprovalFields,
  publishedOn: field.actDay({label: 'audit.publishedOn', help: 'auditPaper.help.publishedOn', optional: true}),
  publishedLetter: field.text(120, {label: 'audit.publishedLetter', optional: true, width: 'medium'}),
}

export const planApprovedOnPaperFields = {
  ...approvalAndPublicationFields,
  riskAssessedOn: field.actDay({help: true, optional: true, usualWithin: 500}),
}

export const paperRiskAssessmentFields = {
  riskAssessedOn: field.actDay({
    label: 'auditPaper.field.riskAssessedOn',
    help: 'auditPaper.help.riskAssessedOn',
    optional: true,
    usualWithin: 500,
  }),
  withoutRiskAssessment: field.checkbox({label: 'auditPaper.field.withoutRiskAssessment'}),
}
export type PaperRiskAssessmentInput = Input<typeof paperRiskAssessmentFields>

export const reportAcknowledgedOnPaperFields = {
  ...commonPaperRecordFields,
  doneOn: field.date({label: 'auditPaper.field.notedOn', usualWithin: 330}),
  scans: requiredScansField,
}

export const auditReportFromPaperFields = {
  fieldworkEndedOn: field.date({label: 'report.fieldworkEndedOn', usualWithin: 330}),
  reportSubmittedOn: field.date({label: 'report.submittedOn', usualWithin: 330}),
  ...reportAcknowledgedOnPaperFields,
}

export type PaperApprovalInput = VersionedInput<typeof paperApprovalFields>
export type PublishedApprovalInput = VersionedInput<typeof approvalAndPublicationFields>
export type PlanApprovalInput = VersionedInput<typeof planApprovedOnPaperFields>

export function validatePublicationDetails({doneOn, publishedOn, publishedLetter}: Partial<PublishedApprovalInput>) {
  if (publishedOn === null) return publishedLetter ? [buildFieldError('publishedOn', 'form.required')] : []
  return [
    ...(publishedOn && publishedLetter === null ? [buildFieldError('publishedLetter', 'form.required')] : []),
    ...(publishedOn && doneOn ? listPublicationProblems(doneOn, publishedOn) : []),
  ]
}

/**
 * The title, lead and button text of the form that records an approval from paper. Shared by the charter, the long-term
 * plan and the annual plan.
 */
export const paperApprovalPageText = (_: unknown, t: Translate) => ({
  title: t('auditPaper.approval.title'),
  lead: t('auditPaper.approval.lead'),
  verb: t('auditPaper.approval.submit'),
})
