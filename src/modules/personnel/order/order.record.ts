import {canSome, type RecordKind} from '#core'
import {draftableOrderIds, orders} from './order.store.ts'
import {linePath, orderPath} from './order.ts'
import {readableLineIds} from './rule-subject/rule-subject.store.ts'

export const orderRecords: Record<string, RecordKind> = {
  ...orders.record,
  /** A line of an order, as the results of rules name it. Its events are recorded with the order. */
  OrderLine: {
    label: 'order.oneLine',
    readable: (db, ability) => (canSome(ability, 'read', 'OrderLine') ? readableLineIds(db, ability) : null),
    href: linePath,
  },
  /** The workbooks sent for the annex of an order. Those who make orders may read them. */
  OrderAnnex: {
    label: 'annex.name',
    readable: (db, ability) => (canSome(ability, 'draft', 'Order') ? draftableOrderIds(db, ability) : null),
    href: orderPath,
    names: orders.names,
    confidential: true,
  },
}
