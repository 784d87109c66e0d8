// The orders of a salary round are submitted together as a folder: one approval request, attached to one of the orders,
// decides them all.
import type {Reader} from '#core'
import {isSalaryAmendment} from './increase/increase.ts'
import {listOrderLines} from './order.store.ts'
import type {OrderTable} from './tables.ts'

/**
 * Selects the personnel orders created by salary rounds, in the sequence in which they get their numbers. An order
 * always comes after any order that it cites or depends on.
 */
const selectRoundOrders = (db: Reader) =>
  db.selectFrom('personnelOrder').selectAll().where('salaryRoundId', 'is not', null).orderBy('id')

/**
 * Lists the personnel orders that are approved by this order's approval request. A salary round submits several orders
 * under one request; any other order is returned alone.
 */
export async function listOrdersSharingApproval(db: Reader, order: OrderTable): Promise<OrderTable[]> {
  return order.folderId === order.id ? selectRoundOrders(db).where('folderId', '=', order.id).execute() : [order]
}

export const listOrderLinesSharingApproval = async (db: Reader, order: OrderTable) =>
  (await Promise.all((await listOrdersSharingApproval(db, order)).map(({id}) => listOrderLines(db, id)))).flat()

/**
 * Lists the orders that are submitted or issued together with this one, including itself. A draft salary order goes
 * with the other drafts of its round, and a draft amendment with all draft amendments. After submission, the orders of
 * a batch share a `folderId`.
 */
export async function listOrdersInBatch(db: Reader, order: OrderTable): Promise<OrderTable[]> {
  if (!order.terms) return [order]
  const {unitId, state, secret} = order
  const alike = await selectRoundOrders(db)
    .where((where) => where.and({unitId, state, secret}))
    .execute()
  if (state !== 'draft') return alike.filter(({folderId}) => folderId === order.folderId)
  const batchOf = (each: OrderTable) => (isSalaryAmendment(each) ? 'amendments' : each.salaryRoundId)
  return alike.filter((each) => each.terms && batchOf(each) === batchOf(order))
}
