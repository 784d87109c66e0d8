// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'

const delegation = {matter: 'performance-documents', label: 'appraisalRound.delegableDocuments'}

export const documents: DocumentDeclarations = {
  'performance-agreement': {
    approval: async () => (await import('./agreement/agreement.paper.ts')).agreementApproval,
    template: async () => (await import('./paper/agreement.paper.ts')).agreementDocumentTemplate,
    paper: {
      'agreement-signed': async () => (await import('./agreement/from-paper.actions.ts')).agreementOnPaperHandler,
      'agreement-change-signed': async () =>
        (await import('./agreement/change-from-paper.actions.ts')).agreementChangeOnPaperHandler,
      'agreement-made': async () => ({label: 'agreement.fromPaper.madeAct', subject: 'Agreement'}),
    },
    paperForm: {
      label: 'agreement.paperForm',
      href: '/agreements',
      permission: ['verify', 'Agreement'],
      choosesRecord: true,
    },
    awaitedBy: {
      'public-sector-development/agreement-complete': {
        fact: 'signedOn',
        otherFacts: ['indicators', 'indicatorsWithoutTargets', 'scale'],
      },
      'public-sector-development/agreement-made-yearly': {fact: 'doneOn'},
    },
  },
  'agreement-report': {
    template: async () => (await import('./paper/report.paper.ts')).agreementReportTemplate,
    paper: {
      'agreement-reported': async () => (await import('./report/report.actions.ts')).agreementReportOnPaperHandler,
    },
    delegation,
  },
  'agreement-closing': {
    approval: async () => (await import('./closing/closing.paper.ts')).agreementClosingApprovalKind,
    paper: {
      'agreement-closing-approved': async () =>
        (await import('./closing/closing.actions.ts')).agreementClosingOnPaperHandler,
    },
  },
  'appraisal-announcement': {
    approval: async () => (await import('./round/round.paper.ts')).roundApproval,
    template: async () => (await import('./round/announcement.paper.ts')).roundAnnouncementTemplate,
    paper: {
      'appraisal-announced': async () => (await import('./round/round.actions.ts')).roundAnnouncementOnPaperHandler,
    },
    awaitedBy: {'civil-service/appraisal-round-held': {fact: 'doneOn'}},
  },
  'appraisal-form': {
    paper: {
      'appraisal-reviewed': async () => ({label: 'appraisal.reviewedAct', subject: 'Appraisal'}),
      'appraisal-scores': async () =>
        (await import('./paper-scores/paper-scores.actions.ts')).appraisalScoresOnPaperHandler,
    },
    paperForm: {
      label: 'appraisal.paperForm',
      href: '/appraisal',
      permission: ['edit', 'AppraisalRound'],
      choosesRecord: true,
    },
  },
  'appraisal-honours': {
    template: async () => (await import('./calibration/honours/index.ts')).honoursAnnouncementTemplate,
    delegation,
  },
}
