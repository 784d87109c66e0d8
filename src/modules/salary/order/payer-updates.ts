// What the payer has to be told of: each order that was issued, and each that was cancelled afterwards.
import type {Reader} from '#core'
import {pluckIds, readJson} from '#lib'
import type {OrderTable} from '#modules/personnel'
import {listCancellingOrders} from '../round/round.store.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {isSalaryOrderIssued} from './order.ts'

/**
 * An issue or cancellation to report to the paying office. `paper` is the order itself, or the order that cancels it.
 */
export type OrderUpdateForPayroll = {order: OrderTable; paper: OrderTable}

export async function listOrderUpdatesForPayroll(
  db: Reader,
  orders: readonly OrderTable[],
): Promise<OrderUpdateForPayroll[]> {
  const cancelled = orders.filter(({state}) => state === 'cancelled')
  const papers = cancelled.length > 0 ? await listCancellingOrders(db, pluckIds(cancelled)) : []
  return [
    ...[...orders.filter(isSalaryOrderIssued), ...cancelled].map((order) => ({order, paper: order})),
    ...cancelled.flatMap((order) =>
      papers.filter((paper) => paper.correctsOrderId === order.id).map((paper) => ({order, paper})),
    ),
  ]
}

/** Returns the IDs of the orders that were included in an earlier list for the paying office. */
export const parseSentOrderIds = ({sentOrders}: SalaryRoundTable): string[] => readJson(sentOrders ?? '[]')
