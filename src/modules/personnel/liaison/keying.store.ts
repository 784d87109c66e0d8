// Queries for the orders that must still be entered in DPIS or SEIS. The list is derived from the orders; only the
// marks for completed entries are stored.

import {type ExpressionBuilder, sql} from 'kysely'
import {
  type Ability,
  cachedQuery,
  type Database,
  inBatches,
  lockRow,
  preventIndexUse,
  type Reader,
  readInBatches,
  runQueryWithCache,
  type SqlCondition,
  type Tx,
  visible,
  type Writer,
} from '#core'
import {orders} from '../order/order.store.ts'
import {grantsMandate, orderActions} from '../order/order.ts'
import type {} from './tables.ts'

const editable = (ability: Ability) => visible(ability, 'draft', 'Order', 'personnelOrder')

const countOf = (table: 'personnelOrderLine' | 'keyedLine') =>
  sql<number>`(select count(*) from ${sql.table(table)} as counted where counted.order_id = personnel_order.id)`

/** Builds the condition that an order has entries still to be entered or updated in DPIS or SEIS. */
const isPending = ({or, and, eb, exists, selectFrom}: ExpressionBuilder<Database, 'personnelOrder'>) =>
  or([
    and([
      eb('state', '=', 'applied'),
      // Most orders have already been copied in full into the central HR system. Comparing the number of an order's
      // lines with the number marked as copied excludes those orders without reading each line.
      eb(countOf('personnelOrderLine'), '>', countOf('keyedLine')),
      exists(
        selectFrom('personnelOrderLine as line')
          .leftJoin('keyedLine', 'keyedLine.id', 'line.id')
          .select('line.id')
          .whereRef('line.orderId', '=', 'personnelOrder.id')
          .where('line.action', 'not in', orderActions.filter(grantsMandate))
          .where('keyedLine.id', 'is', null),
      ),
    ]),
    eb('personnelOrder.id', 'in', selectFrom('keyedLine').select('orderId').where('stale', '=', 1)),
  ])

const selectPendingOrders = (db: Reader) => db.selectFrom('personnelOrder').where(isPending)

export const listOrdersAwaitingDataEntry = (db: Reader, ability: Ability) =>
  selectPendingOrders(db).where(editable(ability)).selectAll().orderBy('effectiveOn').orderBy('id').execute()

const queryPendingOrderCount = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  selectPendingOrders(db)
    .where(rows)
    .select(({fn}) => [fn.countAll().as('count'), fn.min('effectiveOn').as('earliestOn')]),
)

/**
 * Counts the orders that the user still has to enter in DPIS or SEIS, and returns a function that loads one page of
 * them, earliest first. An office that does not mark what it has entered has all its orders in this list.
 */
export async function countOrdersAwaitingDataEntry(db: Reader, ability: Ability) {
  const [found] = await queryPendingOrderCount(db, {rows: editable(ability)})
  const earliestOn = found?.earliestOn
  async function loadPage(offset: number, limit: number) {
    if (!earliestOn) return []
    // Starting at the earliest pending order avoids reading the completed orders of earlier years a second time.
    const query = db
      .selectFrom('personnelOrder')
      .where((where) => preventIndexUse(isPending(where)))
      .where(editable(ability))
      .where('effectiveOn', '>=', earliestOn)
    return runQueryWithCache(db, query.selectAll().orderBy('effectiveOn').orderBy('id').limit(limit).offset(offset))
  }
  return {count: Number(found?.count ?? 0), loadPage}
}

export const selectExternallyEnteredOrders = (db: Reader, ability: Ability) =>
  db
    .selectFrom('personnelOrder')
    .where(editable(ability))
    .selectAll()
    .where('id', 'in', db.selectFrom('keyedLine').select('orderId').where('stale', '=', 0))
    .orderBy('effectiveOn', 'desc')
    .orderBy('id')

/** Loads the entries of these orders and their marks, both by the order's ID. */
export async function loadLinesAndMarks(db: Reader, orderIds: string[]) {
  const lines = await readInBatches(orderIds, (batch) =>
    db.selectFrom('personnelOrderLine').selectAll().where('orderId', 'in', batch).orderBy('orderId').orderBy('place'),
  )
  const marks = await readInBatches(orderIds, (batch) =>
    db.selectFrom('keyedLine').selectAll().where('orderId', 'in', batch).orderBy('id'),
  )
  return {lines: Map.groupBy(lines, ({orderId}) => orderId), marks: Map.groupBy(marks, ({orderId}) => orderId)}
}

/** Loads those of the orders that the user may read, and locks them inside a transaction. */
export const loadReadableOrders = (db: Reader, tx: Tx | null, ability: Ability, ids: string[]) =>
  readInBatches(ids, (batch) => {
    const query = orders.all(db, ability).where('id', 'in', batch)
    return tx ? lockRow(tx.db, query) : query
  })

export const deleteExternalEntryMarks = (db: Writer, ids: string[]) =>
  inBatches(ids, (batch) => db.deleteFrom('keyedLine').where('id', 'in', batch).execute())

/**
 * Marks order entries that were already entered in DPIS or SEIS as outdated, so that they are listed again after a
 * correction or cancellation.
 */
export const markOrderLinesForReentry = (db: Writer, lineIds: string[]) =>
  inBatches(lineIds, (batch) => db.updateTable('keyedLine').set({stale: 1}).where('id', 'in', batch).execute())
