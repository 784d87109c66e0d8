import {canSome, type DefineAbilities, type RecordKind, type Role, visible} from '#core'
import {approvalSubmitterPermissions} from '#services/approvals'
import {buildDraftCondition, precedesRelease} from '#services/history'
import {orderShowsRestrictedPay} from './hidden-pay.ts'
import {draftableOrderIds, orders} from './order.store.ts'
import {orderApprovalKindName, orderLinePath, orderPath} from './order.ts'
import {readableOrderLineIds} from './rule-subject/rule-subject.store.ts'

/** Proposed or approved, but not issued yet. */
const underWay = {state: {$in: ['proposed', 'approved']}}

/**
 * The province's HR staff draft and record orders. The governor, deputy governors and Chief of the Provincial Office
 * read issued orders, but of these only the governor reads secret orders. Only HR reads drafts; approvers see the
 * approval request and the entries' compliance results.
 */
export const orderAbilities: DefineAbilities = ({actor, allow, has, provinces}) => {
  if (actor.kind !== 'account') return
  const hrRoles: Role[] = ['hr-head', 'hr-officer']
  if (has(...hrRoles)) {
    allow(['read', 'draft'], 'Order', {unitId: {$in: provinces(...hrRoles)}})
    allow(['read', 'correct'], 'OrderLine', {unitId: {$in: provinces(...hrRoles)}})
    allow(approvalSubmitterPermissions, 'Decision', {
      matter: orderApprovalKindName,
      unitId: {$in: provinces(...hrRoles)},
    })
  }
  if (has('governor')) {
    const own = {unitId: {$in: provinces('governor')}}
    allow('read', 'Order', {...own, issued: true})
    allow('read', 'OrderLine', {...own, issued: true})
    allow('read', 'OrderLine', {...own, ...underWay})
  }
  const others: Role[] = ['deputy-governor', 'head-of-office']
  if (has(...others)) {
    const open = {unitId: {$in: provinces(...others)}, secret: false}
    allow('read', 'Order', {...open, issued: true})
    allow('read', 'OrderLine', {...open, issued: true})
    allow('read', 'OrderLine', {...open, ...underWay})
  }
}

export const orderRecords: Record<string, RecordKind> = {
  Order: {
    ...(orders.record.Order as RecordKind),
    draftEvents: ({ability}) =>
      buildDraftCondition(
        'personnelOrder',
        visible(ability, 'draft', 'Order', 'personnelOrder'),
        precedesRelease('Order', ['personnel.order.issued']),
      ),
    hidesFiles: orderShowsRestrictedPay,
    concernsPerson: async (...args) => (await import('./signer.actions.ts')).orderConcernsPerson(...args),
  },
  /** An order entry, which compliance results refer to. Its audit events are recorded on the order. */
  OrderLine: {
    label: 'order.oneLine',
    readable: (db, ability) => (canSome(ability, 'read', 'OrderLine') ? readableOrderLineIds(db, ability) : null),
    href: orderLinePath,
    async hidesFiles(deps, ability, id) {
      const line = await deps.db
        .selectFrom('personnelOrderLine')
        .select('orderId')
        .where('id', '=', id)
        .executeTakeFirst()
      return !line || orderShowsRestrictedPay(deps, ability, line.orderId)
    },
  },
  /**
   * Spreadsheets uploaded to fill in an order's attached list of officials (its annex). Users who may draft the order
   * may read them.
   */
  OrderAnnex: {
    label: 'annex.name',
    readable: (db, ability) => (canSome(ability, 'draft', 'Order') ? draftableOrderIds(db, ability) : null),
    href: orderPath,
    names: orders.names,
    confidential: true,
    hidesFiles: orderShowsRestrictedPay,
  },
}
