import type {Translate} from '#core'
import {approvalFields} from '#services/approvals'
import {paperFields, requiredScans} from '#services/from-paper'
import {field, type Versioned} from '#web'
import {problemAt} from '#web/fields'

export const publishedFields = {
  ...approvalFields,
  publishedOn: field.actDay({label: 'audit.publishedOn', help: 'auditPaper.help.publishedOn', optional: true}),
  publishedLetter: field.text(120, {label: 'audit.publishedLetter', optional: true, width: 'medium'}),
}

export const planPaperFields = {
  ...publishedFields,
  riskAssessedOn: field.actDay({help: true, optional: true, usualWithin: 500}),
}

export const notedFields = {
  ...paperFields,
  doneOn: field.date({label: 'auditPaper.field.notedOn', usualWithin: 330}),
  scans: requiredScans,
}

export const reportedFields = {
  fieldworkEndedOn: field.date({label: 'report.fieldworkEndedOn', usualWithin: 330}),
  reportSubmittedOn: field.date({label: 'report.submittedOn', usualWithin: 330}),
  ...notedFields,
}

export type Approval = Versioned<typeof approvalFields>
export type PublishedApproval = Versioned<typeof publishedFields>
export type PlanApproval = Versioned<typeof planPaperFields>

export function checkPublication({doneOn, publishedOn, publishedLetter}: Partial<PublishedApproval>) {
  if (publishedOn === null) return publishedLetter ? [problemAt('publishedOn', 'form.required')] : []
  return [
    ...(publishedOn && publishedLetter === null ? [problemAt('publishedLetter', 'form.required')] : []),
    ...(publishedOn && doneOn && publishedOn < doneOn
      ? [problemAt('publishedOn', 'audit.problem.beforeApproval')]
      : []),
  ]
}

/**
 * The title, lead and button text of the form that records an approval from paper. Shared by the charter, the long-term
 * plan and the annual plan.
 */
export const fromPaperPage = (_: unknown, t: Translate) => ({
  title: t('auditPaper.approval.title'),
  lead: t('auditPaper.approval.lead'),
  verb: t('auditPaper.approval.submit'),
})
