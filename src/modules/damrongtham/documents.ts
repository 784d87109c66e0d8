// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'
import {centreDelegableDocuments as delegation} from './letters/delegable.ts'
import {loadReferralApprovalKind, loadReferralLetterTemplate, loadReferralReminderTemplate} from './link/index.ts'

export const documents: DocumentDeclarations = {
  petition: {paperForm: {label: 'matter.paperForm', href: '/damrongtham/matters/new', permission: ['edit', 'Matter']}},
  'service-link': {
    approval: loadReferralApprovalKind,
    template: loadReferralLetterTemplate,
    paper: {'link-sent': async () => (await import('./link/from-paper.actions.ts')).referralSentOnPaperHandler},
    paperForm: {label: 'link.paperForm', href: '/damrongtham/links', permission: ['edit', 'Link'], choosesRecord: true},
    delegation,
    awaitedBy: {'interior/matter-sent-on': {fact: 'sentOn'}},
  },
  'link-reminder': {template: loadReferralReminderTemplate, delegation},
  'petitioner-letter': {
    template: async () => ({
      ...(await import('./notification/letter.ts')).petitionerLetterTemplate,
      recordNumber: (await import('./notification/notification.actions.ts')).recordPetitionerLetterNumber,
    }),
    delegation,
  },
  'consumer-evidence': {
    template: async () => (await import('./consumer/consumer.papers.ts')).disputeTemplates.evidence,
    delegation,
  },
  'mediation-invitation': {
    template: async () => (await import('./consumer/consumer.papers.ts')).disputeTemplates.invitation,
    delegation,
  },
  'mediation-record': {template: async () => (await import('./consumer/consumer.papers.ts')).disputeTemplates.record},
  'consumer-agreement': {
    template: async () => (await import('./consumer/consumer.papers.ts')).disputeTemplates.agreement,
  },
  'consumer-referral': {
    template: async () => (await import('./consumer/consumer.papers.ts')).disputeTemplates.referral,
    delegation,
  },
  'permission-note': {template: async () => (await import('./permission/permission.papers.ts')).permitTemplates.note},
  'permission-result': {
    template: async () => (await import('./permission/permission.papers.ts')).permitTemplates.result,
    delegation,
  },
  'permission-delay': {
    template: async () => (await import('./permission/permission.papers.ts')).permitTemplates.delay,
    delegation,
  },
  'centre-report-print': {template: async () => (await import('./report/report.paper.ts')).centreReportTemplates.print},
  'centre-report-memo': {
    template: async () => (await import('./report/report.paper.ts')).centreReportTemplates.memo,
    delegation,
  },
  'centre-report-letter': {
    template: async () => (await import('./report/report.paper.ts')).centreReportTemplates.letter,
    delegation,
  },
}
