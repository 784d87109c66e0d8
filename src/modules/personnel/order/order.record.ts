import {canSome, type DefineAbilities, type RecordKind, type Role} from '#core'
import {proposerActions} from '#services/approvals'
import {hidesPay} from './hidden-pay.ts'
import {draftableOrderIds, orders} from './order.store.ts'
import {linePath, orderMatter, orderPath} from './order.ts'
import {readableLineIds} from './rule-subject/rule-subject.store.ts'

/** Proposed or approved, but not issued yet. */
const underWay = {state: {$in: ['proposed', 'approved']}}

/**
 * HR of the province makes and records orders. The governor, his deputies and the head of the office read issued
 * orders; of these, only the governor reads secret ones. Nobody but HR reads a draft: whoever decides it reads its
 * paper and the results of the rules for its lines.
 */
export const orderAbilities: DefineAbilities = ({actor, allow, has, provinces}) => {
  if (actor.kind !== 'account') return
  const keeping: Role[] = ['hr-head', 'hr-officer']
  if (has(...keeping)) {
    allow(['read', 'draft'], 'Order', {unitId: {$in: provinces(...keeping)}})
    allow(['read', 'correct'], 'OrderLine', {unitId: {$in: provinces(...keeping)}})
    allow(proposerActions, 'Decision', {matter: orderMatter, unitId: {$in: provinces(...keeping)}})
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
    hidesFiles: hidesPay,
    concernsPerson: async (...args) => (await import('./signer.actions.ts')).orderConcerns(...args),
  },
  /** A line of an order, as the results of rules name it. Its events are recorded with the order. */
  OrderLine: {
    label: 'order.oneLine',
    readable: (db, ability) => (canSome(ability, 'read', 'OrderLine') ? readableLineIds(db, ability) : null),
    href: linePath,
    async hidesFiles(deps, ability, id) {
      const line = await deps.db
        .selectFrom('personnelOrderLine')
        .select('orderId')
        .where('id', '=', id)
        .executeTakeFirst()
      return !line || hidesPay(deps, ability, line.orderId)
    },
  },
  /** The workbooks sent for the annex of an order. Those who make orders may read them. */
  OrderAnnex: {
    label: 'annex.name',
    readable: (db, ability) => (canSome(ability, 'draft', 'Order') ? draftableOrderIds(db, ability) : null),
    href: orderPath,
    names: orders.names,
    confidential: true,
    hidesFiles: hidesPay,
  },
}
