// Queries for the orders that must still be entered in DPIS or SEIS. The list is derived from the orders; only the
// marks for completed entries are stored.

import {sql} from 'kysely'
import {type Ability, cached, can, inBatches, type Reader, visible, type Writer} from '#core'
import {grantsMandate, orderActions} from '../order/order.ts'
import type {} from './tables.ts'

const editable = (ability: Ability) => visible(ability, 'draft', 'Order', 'personnelOrder')

const countOf = (table: 'personnelOrderLine' | 'keyedLine') =>
  sql<number>`(select count(*) from ${sql.table(table)} as counted where counted.order_id = personnel_order.id)`

/** Builds the query for orders that have entries still to be entered or updated in DPIS or SEIS. */
const selectPendingOrders = (db: Reader) =>
  db.selectFrom('personnelOrder').where(({or, and, eb, exists, selectFrom}) =>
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
    ]),
  )

export const listOrdersAwaitingDataEntry = (db: Reader, ability: Ability) =>
  selectPendingOrders(db).where(editable(ability)).selectAll().orderBy('effectiveOn').orderBy('id').execute()

/**
 * All orders that await entry in DPIS or SEIS. Cached, because the query counts the entries of every order ever
 * applied.
 */
const cachedPendingOrders = cached((db: Reader) => selectPendingOrders(db).selectAll().execute())

/**
 * Lists the personnel orders that the user still has to copy into the central HR systems (DPIS or SEIS). The list is
 * unsorted, and comes from a cache shared by all users.
 */
export const listCachedOrdersForExternalEntry = async (db: Reader, ability: Ability) =>
  (await cachedPendingOrders(db)).filter((order) => can(ability, 'draft', 'Order', order))

export const selectExternallyEnteredOrders = (db: Reader, ability: Ability) =>
  db
    .selectFrom('personnelOrder')
    .where(editable(ability))
    .selectAll()
    .where('id', 'in', db.selectFrom('keyedLine').select('orderId').where('stale', '=', 0))
    .orderBy('effectiveOn', 'desc')
    .orderBy('id')

export const selectExternalEntryMarks = (db: Reader, orderId: string) =>
  db.selectFrom('keyedLine').selectAll().where('orderId', '=', orderId).execute()

export const deleteExternalEntryMarks = (db: Writer, ids: string[]) =>
  inBatches(ids, (batch) => db.deleteFrom('keyedLine').where('id', 'in', batch).execute())

/**
 * Marks order entries that were already entered in DPIS or SEIS as outdated, so that they are listed again after a
 * correction or cancellation.
 */
export const markOrderLinesForReentry = (db: Writer, lineIds: string[]) =>
  inBatches(lineIds, (batch) => db.updateTable('keyedLine').set({stale: 1}).where('id', 'in', batch).execute())
