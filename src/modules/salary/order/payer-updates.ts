// Lists the salary orders that must be reported to the paying office. An order is reported when it is issued, and again
// if it is cancelled.
import type {Reader} from '#core'
import {pluckIds, readJson} from '#lib'
import type {OrderTable} from '#modules/personnel'
import {listCancellingOrders} from '../round/round.store.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {isSalaryOrderIssued} from './order.ts'

/**
 * The issue or cancellation of a salary order, which must be reported to the office that pays salaries. For an issue,
 * `paper` is the same as `order`. For a cancellation, `paper` is the cancelling order.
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
