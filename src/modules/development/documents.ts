// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'

const loadApprovalOnPaper = async () =>
  (await import('./document/document.actions.ts')).developmentApprovalOnPaperHandler

export const documents: DocumentDeclarations = {
  'development-plan': {
    approval: async () =>
      (await import('./document/document.approval.ts')).developmentApprovalKinds['development-plan'],
    template: async () =>
      (await import('./document/document.paper.ts')).developmentDocumentTemplate('development-plan'),
    paper: {'development-document-approved': loadApprovalOnPaper},
    paperForm: {
      label: 'development.paperForm',
      href: '/duties/development',
      permission: ['edit', 'Course'],
      choosesRecord: true,
    },
  },
  'decoration-list': {
    approval: async () => (await import('./document/document.approval.ts')).developmentApprovalKinds['decoration-list'],
    template: async () => (await import('./document/document.paper.ts')).developmentDocumentTemplate('decoration-list'),
    paper: {'development-document-approved': loadApprovalOnPaper},
  },
  'individual-plan': {
    paper: {'individual-plan-signed': async () => ({label: 'individualPlan.signedAct', subject: 'IndividualPlan'})},
  },
}
