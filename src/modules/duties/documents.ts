// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'

export const documents: DocumentDeclarations = {
  'ethics-plan': {
    approval: async () => (await import('./ethics/document.approval.ts')).ethicsApprovals.plan,
    template: async () => (await import('./ethics/document.paper.ts')).ethicsTemplates.plan,
    paper: {
      'ethics-plan-approved': async () =>
        (await import('./ethics/document.actions.ts')).buildEthicsApprovalOnPaperHandler('plan'),
    },
  },
  'ethics-report': {
    approval: async () => (await import('./ethics/document.approval.ts')).ethicsApprovals.report,
    template: async () => (await import('./ethics/document.paper.ts')).ethicsTemplates.report,
    paper: {
      'ethics-report-approved': async () =>
        (await import('./ethics/document.actions.ts')).buildEthicsApprovalOnPaperHandler('report'),
    },
    awaitedBy: {'civil-service/ethics-report-in-october': {fact: 'ethicsReportSentOn'}},
  },
  'misconduct-order': {paper: {'misconduct-ordered': async () => ({label: 'misconduct.one', subject: 'EthicsBreach'})}},
  'pmqa-assessment': {
    approval: async () => (await import('./pmqa/pmqa.paper.ts')).pmqaApproval,
    template: async () => (await import('./pmqa/pmqa.paper.ts')).pmqaDocument,
    paper: {'pmqa-approved': async () => (await import('./pmqa/assessment.actions.ts')).pmqaApprovalOnPaperHandler},
    awaitedBy: {'public-sector-development/pmqa-submitted': {fact: 'submittedOn'}},
  },
  'duty-evidence': {
    template: async () => (await import('./evidence/live.ts')).dutyEvidenceTemplate,
    paperForm: {label: 'duty.paperForm', href: '/duties', permission: ['edit', 'DutyItem'], choosesRecord: true},
  },
  'duty-year': {template: async () => (await import('./year/year.paper.ts')).dutyYearTemplate},
}
