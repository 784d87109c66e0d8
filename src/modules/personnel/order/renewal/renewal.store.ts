import {type Reader, readInBatches} from '#core'
import type {OrderTable} from '../tables.ts'

/**
 * Lists the contracts that other orders will give these officials. They count only until `order` is issued. An order
 * that is out for signature competes with a draft of the province, but never holds back a signed order.
 */
export const listPromisedContracts = (db: Reader, order: OrderTable, officialIds: string[]) =>
  readInBatches(order.issued === 1 ? [] : officialIds, (batch) =>
    db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder as other', 'other.id', 'line.orderId')
      .select(['line.officialId', 'other.effectiveOn as validFrom', 'line.untilOn as validTo'])
      .where('line.officialId', 'in', batch)
      .where('line.action', '=', 'renew')
      .where('other.id', 'not in', [order.id, order.correctsOrderId ?? ''])
      .where('other.heldUp', 'is', null)
      .where(
        'other.state',
        'in',
        order.origin === 'own' && order.state === 'draft' ? ['proposed', 'approved', 'in-force'] : ['in-force'],
      ),
  )
