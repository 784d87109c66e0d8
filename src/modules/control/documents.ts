// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'

export const documents: DocumentDeclarations = {
  'control-assessment': {
    template: async () => (await import('./assessment/assessment.paper.ts')).controlAssessmentTemplate,
    paper: {
      'control-assessment-sent': async () =>
        (await import('./assessment/assessment.actions.ts')).assessmentSubmissionOnPaperHandler,
    },
  },
  'control-certificate': {
    approval: async () => (await import('./report/report.paper.ts')).controlCertificateApprovalKind,
    paper: {
      'control-report-signed': async () =>
        (await import('./report/signed-on-paper.actions.ts')).controlReportOnPaperHandler,
    },
    paperForm: {
      label: 'control.paperForm',
      href: '/duties/control',
      permission: ['edit', 'ControlReport'],
      choosesRecord: true,
    },
    awaitedBy: {'comptroller-general/internal-control-report-in-90-days': {fact: 'filedOn'}},
  },
  'control-form-1': {template: async () => (await import('./report/report.paper.ts')).controlReportPrintTemplates[1]},
  'control-form-4': {template: async () => (await import('./report/report.paper.ts')).controlReportPrintTemplates[4]},
  'control-form-5': {template: async () => (await import('./report/report.paper.ts')).controlReportPrintTemplates[5]},
  'control-form-6': {template: async () => (await import('./report/report.paper.ts')).controlReportPrintTemplates[6]},
  'risk-plan': {
    approval: async () => (await import('./plan/plan.paper.ts')).riskPlanApprovalKinds.plan,
    template: async () => (await import('./plan/plan.paper.ts')).riskPlanPrintTemplates.plan,
    paper: {'risk-plan-approved': async () => (await import('./plan/plan.actions.ts')).riskPlanApprovalOnPaperHandler},
    awaitedBy: {'comptroller-general/risk-plan-yearly': {fact: 'plannedOn'}},
  },
  'risk-report': {
    approval: async () => (await import('./plan/plan.paper.ts')).riskPlanApprovalKinds.results,
    template: async () => (await import('./plan/plan.paper.ts')).riskPlanPrintTemplates.results,
    paper: {'risk-results-reported': async () => (await import('./plan/plan.actions.ts')).riskResultsOnPaperHandler},
    awaitedBy: {'comptroller-general/risk-plan-yearly': {}},
  },
}
