// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'
import {docketLettersMatter} from './docket/docket.ts'
import {listGiftsAwaitingRuling} from './gift/tasks.ts'

export const documents: DocumentDeclarations = {
  complaint: {
    paperForm: {label: 'docket.paperForm', href: '/integrity/complaints/new', permission: ['enter', 'Docket']},
  },
  discipline: {
    approval: async () => (await import('./step/proposal.ts')).docketStepApproval,
    template: async () => (await import('./step/issued-paper.ts')).issuedStepDocumentTemplate,
    paper: {'docket-step': async () => ({label: 'docket.stepRecord', subject: 'DocketStep'})},
    delegation: {matter: docketLettersMatter, label: 'docket.delegableDocuments'},
  },
  'docket-memo': {editable: async () => (await import('./step/step-author.ts')).editableCoveringMemo},
  'gift-policy': {
    approval: async () => (await import('./gift/policy.paper.ts')).giftPolicyApproval,
    template: async () => (await import('./gift/policy.paper.ts')).giftPolicyTemplate,
    paper: {'gift-policy-declared': async () => (await import('./gift/gift.actions.ts')).giftPolicyOnPaperHandler},
  },
  'gift-report': {
    waiting: listGiftsAwaitingRuling,
    editable: async () => (await import('./gift/gift.paper.ts')).editableGiftReport,
    paper: {
      'gift-reported': async () => (await import('./gift/gift.actions.ts')).giftReportOnPaperHandler,
      'gift-ruled': async () => (await import('./gift/gift.actions.ts')).giftRulingOnPaperHandler,
    },
    paperForm: {label: 'gift.paperForm', href: '/integrity/gifts', permission: ['record', 'Gift'], choosesRecord: true},
  },
  'gift-memorandum': {template: async () => (await import('./gift/gift.paper.ts')).giftMemorandum},
}
