// A fake module with in-memory purchases, so that tests can submit approval requests for any agency and amount.

import type {Module} from '#core'
import {newId} from '#lib'
import {
  type ApprovalKind,
  type ApprovalRequest,
  type ApprovalResult,
  type ApprovalRouteTemplate,
  approvalSubmitterPermissions,
} from '#services/approvals'
import type {RouteStep} from '#services/approvals/approval-request.ts'

export type FakePurchases = {
  slice: Module
  /** Creates a purchase for a unit and returns its id. `amount` is in satang. */
  make(unitId: string, amount: number | null, asks?: ApprovalRequest['asks']): string
  /** Changes the purchase on which an approval request is based. */
  change(id: string, changes: Partial<ApprovalRequest>): void
  ended: ApprovalResult[]
  /** The accounts that may act as the submitter of every purchase. */
  colleagues: string[]
}

const opinion = (office: RouteStep['office']): RouteStep => ({office, kind: 'opinion'})
const governor: RouteStep = {office: 'governor', kind: 'decision'}
const route = (id: string, ...steps: RouteStep[]): ApprovalRouteTemplate => ({id, label: 'audit.route.governor', steps})

const usualRoutes: ApprovalKind['routes'] = [
  route('governor', governor),
  route('deputy', opinion('deputy-governor'), governor),
  route('long', opinion('unit-head'), opinion('head-of-office'), opinion('deputy-governor'), governor),
  route('head', {office: 'head-of-office', kind: 'decision'}),
  route('sides', {office: 'head-of-office', kind: 'signature'}, {office: 'governor', kind: 'signature'}),
]

/** Creates the fake module. It has two approval types that behave identically: purchases and hirings. */
export function createFakePurchases(routes: ApprovalKind['routes'] = usualRoutes): FakePurchases {
  const cache = new Map<string, ApprovalRequest>()
  const ended: ApprovalResult[] = []
  const colleagues: string[] = []
  const kind: ApprovalKind = {
    label: 'audit.charter.one',
    subject: 'Purchase',
    routes,
    href: (id) => `/purchases/${id}`,
    async draw(_, id) {
      const request = cache.get(id)
      return request
        ? {...request, facts: {เรื่อง: request.title, คำขอ: request.document.opening, ...request.facts}}
        : null
    },
    async ended(_, __, how) {
      ended.push(how)
    },
  }
  return {
    slice: {
      name: 'purchases',
      // Users get a submitter's permissions only on the purchase requests that they submitted. Accounts listed in
      // `colleagues` get them on all purchase requests.
      abilities: ({actor, allow}) =>
        allow(approvalSubmitterPermissions, 'Decision', {
          subject: 'Purchase',
          ...(!colleagues.includes(actor.accountId ?? '') && {proposedBy: actor.accountId}),
        }),
      documents: {purchase: {approval: async () => kind}, hiring: {approval: async () => ({...kind})}},
    },
    make(unitId, amount, asks) {
      const id = newId()
      const document = {opening: 'ขออนุมัติจัดซื้อ', blocks: [{kind: 'text' as const, text: `รายการ ${id}`}], closing: ''}
      cache.set(id, {
        unitId,
        unitName: '',
        title: `ขออนุมัติจัดซื้อ ${id.slice(-4)}`,
        amount,
        document,
        facts: {},
        ...(asks ? {asks} : {}),
      })
      return id
    },
    change(id, changes) {
      const paper = cache.get(id)
      if (paper) cache.set(id, {...paper, ...changes})
    },
    ended,
    colleagues,
  }
}
