// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'
import {privacyDelegableDocuments as delegation} from './privacy.ts'

export const documents: DocumentDeclarations = {
  'data-request': {
    paperForm: {
      label: 'dataRequest.paperForm',
      href: '/duties/privacy/requests/new',
      permission: ['record', 'DataRequest'],
    },
  },
  'data-request-answer': {
    template: async () => (await import('./request/request.paper.ts')).dataRequestAnswerLetterTemplate,
    delegation,
  },
  'breach-notice': {template: async () => (await import('./breach/breach.papers.ts')).breachNoticeTemplate, delegation},
  'breach-supplement': {
    template: async () => (await import('./breach/breach.papers.ts')).breachSupplementDraftTemplate,
    delegation,
  },
  'breach-telling': {
    template: async () => (await import('./breach/breach.papers.ts')).dataSubjectNotificationTemplate,
    delegation,
  },
}
