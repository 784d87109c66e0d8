// Lists the salary orders that must be reported to the paying office. An order is reported when it is issued, and again
// if it is cancelled.
import type {Reader} from '#core'
import {pluckIds, readJson} from '#lib'
import type {OrderTable} from '#modules/personnel'
import type {Day} from '#thai'
import {listCancellingOrders, listOrdersIssuedSince} from '../round/round.store.ts'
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

export const payrollListExportedEvent = 'salary.round.payroll-exported'

/**
 * Returns the IDs of the orders that a list sent on `sentOn` covers. An order that was issued in Mukda after the list was
 * last downloaded was not on it, whatever its date. If no unsent order was downloaded, the list was written outside
 * Mukda, and the dates decide.
 */
export async function listOrdersOnPayrollList(
  db: Reader,
  round: SalaryRoundTable,
  updates: readonly OrderUpdateForPayroll[],
  sentOn: Day,
): Promise<string[]> {
  const dated = updates.flatMap(({paper}) => ((paper.orderedOn ?? '') <= sentOn ? paper.id : []))
  const later = await listOrdersIssuedSince(db, dated, round, payrollListExportedEvent)
  const listed = dated.filter((id) => !later.includes(id))
  const sentBefore = parseSentOrderIds(round)
  return listed.some((id) => !sentBefore.includes(id)) ? listed : dated
}
