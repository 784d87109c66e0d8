// The documents that this module issues, submits for approval or records from paper.
import type {DocumentDeclarations} from '#core'
import {listLeaveFormsToRecord, listOrdersToNumber} from './tasks.ts'

const delegation = {matter: 'personnel-documents', label: 'personnel.delegableDocuments'}

export const documents: DocumentDeclarations = {
  'personnel-order': {
    approval: async () => (await import('./order/paper/paper.proposal.ts')).orderApprovalKind,
    template: async () => (await import('./order/paper/paper.page.ts')).orderDocumentTemplate,
    paper: {'order-signed': async () => (await import('./order/signer-correction.actions.ts')).orderSignatureHandler},
    paperForm: {label: 'order.paperForm', href: '/personnel/orders/recorded/new', permission: ['draft', 'Order']},
    waiting: listOrdersToNumber,
    awaitedBy: {
      'civil-service/employee-rise-ordered': {fact: 'doneOn'},
      'civil-service/pay-rise-ordered': {fact: 'doneOn'},
    },
  },
  certificate: {
    template: async () => (await import('./certificate/certificate.paper.ts')).certificateTemplate(),
    delegation,
  },
  'retirement-notice': {
    editable: async () => (await import('./retirement/notice.paper.ts')).editableRetirementNotice,
    delegation,
  },
  'work-handover': {editable: async () => (await import('./handover/handover.wording.ts')).editableHandoverMemo},
  'leave-form': {
    waiting: listLeaveFormsToRecord,
    paper: {'leave-decided': async () => ({label: 'leave.signed.act', subject: 'OfficialLeave'})},
    paperForm: {
      label: 'leave.paperForm',
      href: '/personnel/leave/grid',
      permission: ['record', 'OfficialLeave'],
    },
  },
  'commission-letter': {
    paperForm: {
      label: 'commissionLetter.paperForm',
      href: '/personnel/liaison/letters/new',
      permission: ['edit', 'CommissionLetter'],
    },
  },
}
