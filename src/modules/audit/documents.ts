// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'

const delegation = {matter: 'audit-letters', label: 'audit.delegableDocuments'}

export const documents: DocumentDeclarations = {
  'annual-audit-plan': {
    approval: async () => (await import('./planning/plan/annual-audit-plan.paper.ts')).annualPlanApprovalKind,
    template: async () => (await import('./planning/plan/annual-audit-plan.paper.ts')).annualPlanMemoTemplate,
    paper: {
      'annual-audit-plan-approved': async () =>
        (await import('./from-paper/plan.actions.ts')).annualPlanApprovalOnPaperHandler,
      'audit-ordered': async () => (await import('./from-paper/signer.actions.ts')).auditOrderOnPaperHandler,
    },
    paperForm: {
      label: 'audit.paperForm',
      href: '/audit',
      permission: ['draft', 'AnnualAuditPlan'],
      choosesRecord: true,
    },
    awaitedBy: {'comptroller-general/annual-plan-approved-in-september': {fact: 'approvedOn'}},
  },
  'long-term-audit-plan': {
    approval: async () =>
      (await import('./planning/long-term-plan/long-term-audit-plan.paper.ts')).longTermPlanApprovalKind,
    template: async () =>
      (await import('./planning/long-term-plan/long-term-audit-plan.paper.ts')).longTermPlanMemoTemplate,
    paper: {
      'long-term-audit-plan-approved': async () =>
        (await import('./from-paper/approval.actions.ts')).longTermPlanApprovedOnPaperHandler,
    },
  },
  'audit-charter': {
    approval: async () => (await import('./planning/charter/audit-charter.paper.ts')).charterApproval,
    template: async () => (await import('./planning/charter/audit-charter.paper.ts')).charterMemoTemplate,
    paper: {
      'audit-charter-approved': async () =>
        (await import('./from-paper/approval.actions.ts')).charterApprovedOnPaperHandler,
    },
    awaitedBy: {
      'comptroller-general/charter-approved-and-published': {fact: 'approvedOn'},
      'comptroller-general/charter-reviewed-yearly': {fact: 'doneOn'},
    },
  },
  'risk-assessment': {
    template: async () => (await import('./planning/risk/risk-assessment.paper.ts')).riskAssessmentMemoTemplate,
    paper: {'risks-assessed': async () => (await import('./from-paper/plan.actions.ts')).riskAssessmentOnPaperHandler},
    delegation,
  },
  'engagement-programme': {
    paper: {
      'engagement-programme-approved': async () =>
        (await import('./from-paper/signer.actions.ts')).programmeApprovalOnPaperHandler,
    },
  },
  'audit-notice': {
    template: async () => (await import('./fieldwork/engagement/notice.page.ts')).auditNoticeLetter,
    paper: {
      'fieldwork-begun': async () => (await import('./from-paper/engagement.actions.ts')).fieldworkStartOnPaperHandler,
    },
    paperForm: {
      label: 'engagement.paperForm',
      href: '/audit/engagements',
      permission: ['lead', 'Engagement'],
      choosesRecord: true,
    },
    delegation,
  },
  'audit-new-days': {
    template: async () => (await import('./fieldwork/engagement/reschedule-letter.paper.ts')).rescheduleLetter(),
    delegation,
  },
  'impairment-disclosure': {
    template: async () => (await import('./fieldwork/team/disclosure.paper.ts')).disclosureMemo,
    delegation,
  },
  'serious-finding': {
    template: async () => (await import('./follow-up/finding/urgent/urgent.paper.ts')).urgentLetterTemplate,
    delegation,
  },
  'draft-report': {
    template: async () => (await import('./fieldwork/report/draft-letter.page.ts')).draftReportLetter,
    delegation,
  },
  'finding-edition': {
    approval: async () => (await import('./follow-up/finding/edition/edition.paper.ts')).findingEditionApproval,
    template: async () => (await import('./follow-up/finding/edition/edition.paper.ts')).archivedEditionLetter,
    delegation,
  },
  'engagement-report': {
    approval: async () => (await import('./fieldwork/report/report.paper.ts')).engagementReportApproval,
    template: async () => (await import('./fieldwork/report/report.paper.ts')).engagementReportMemo,
    paper: {
      'audit-report-noted': async () => (await import('./from-paper/report.actions.ts')).auditReportOnPaperHandler,
    },
    awaitedBy: {'comptroller-general/audit-report-within-two-months': {fact: 'reportSubmittedOn'}},
  },
  'report-letter': {
    template: async () => (await import('./fieldwork/report/covering-letter.paper.ts')).coveringLetter,
    delegation,
  },
  'agency-letter': {
    paper: {
      'agency-answered': async () => (await import('./from-paper/letter.actions.ts')).agencyResponseOnPaperHandler,
      'agency-progressed': async () => (await import('./from-paper/letter.actions.ts')).agencyProgressOnPaperHandler,
    },
    paperForm: {
      label: 'agencyLetter.paperForm',
      href: '/audit/findings',
      permission: ['follow-up', 'Finding'],
      choosesRecord: true,
    },
  },
  'other-audit-report': {
    paperForm: {label: 'others.paperForm', href: '/audit/findings/others/new', permission: ['lead', 'Engagement']},
  },
  'follow-up-letter': {
    template: async () => (await import('./follow-up/round/letter.paper.ts')).followUpLetter,
    delegation,
  },
  'follow-up-report': {
    template: async () =>
      (await import('./follow-up/finding/follow-up-report/follow-up-report.memo.ts')).engagementFollowUpMemo,
    delegation,
  },
  'follow-up-period-report': {
    template: async () =>
      (await import('./follow-up/finding/follow-up-report/follow-up-report.memo.ts')).periodFollowUpMemo(),
    delegation,
  },
  'annual-audit-report': {
    approval: async () => (await import('./follow-up/annual-report/annual-report.paper.ts')).annualReportApproval,
    template: async () => (await import('./follow-up/annual-report/annual-report.paper.ts')).annualReportMemoTemplate,
    paper: {
      'annual-report-noted': async () =>
        (await import('./from-paper/annual-report.actions.ts')).annualReportNotedOnPaperHandler,
    },
    awaitedBy: {'comptroller-general/annual-report-made': {fact: 'yearReportedOn'}},
  },
}
