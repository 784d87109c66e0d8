import {canSome, type RecordKind} from '#core'
import {lazy} from '#lib'
import {draftableOrderIds, orders} from './order.store.ts'
import {linePath, orderPath} from './order.ts'
import {readableLineIds} from './rule-subject/rule-subject.store.ts'

const hidesFiles = lazy(async () => (await import('./hidden-pay.ts')).hidesPay)

export const orderRecords: Record<string, RecordKind> = {
  Order: {...(orders.record.Order as RecordKind), hidesFiles},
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
      return !line || hidesFiles(deps, ability, line.orderId)
    },
  },
  /** The workbooks sent for the annex of an order. Those who make orders may read them. */
  OrderAnnex: {
    label: 'annex.name',
    readable: (db, ability) => (canSome(ability, 'draft', 'Order') ? draftableOrderIds(db, ability) : null),
    href: orderPath,
    names: orders.names,
    confidential: true,
    hidesFiles,
  },
}
