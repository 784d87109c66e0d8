// What orders leave to be keyed follows from the orders themselves; only the ticks are stored.

import {sql} from 'kysely'
import {type Ability, cached, can, inBatches, type Reader, visible, type Writer} from '#core'
import {givesPower, orderActions} from '../order/order.ts'
import type {} from './tables.ts'

const editable = (ability: Ability) => visible(ability, 'draft', 'Order', 'personnelOrder')

const countOf = (table: 'personnelOrderLine' | 'keyedLine') =>
  sql<number>`(select count(*) from ${sql.table(table)} as counted where counted.order_id = personnel_order.id)`

/** The orders that leave something to key, those that took effect first coming first. */
const waiting = (db: Reader) =>
  db.selectFrom('personnelOrder').where(({or, and, eb, exists, selectFrom}) =>
    or([
      and([
        eb('state', '=', 'applied'),
        // most orders are keyed completely, which two indexes tell without looking up every line
        eb(countOf('personnelOrderLine'), '>', countOf('keyedLine')),
        exists(
          selectFrom('personnelOrderLine as line')
            .leftJoin('keyedLine', 'keyedLine.id', 'line.id')
            .select('line.id')
            .whereRef('line.orderId', '=', 'personnelOrder.id')
            .where('line.action', 'not in', orderActions.filter(givesPower))
            .where('keyedLine.id', 'is', null),
        ),
      ]),
      eb('personnelOrder.id', 'in', selectFrom('keyedLine').select('orderId').where('stale', '=', 1)),
    ]),
  )

export const ordersToKey = (db: Reader, ability: Ability) =>
  waiting(db).where(editable(ability)).selectAll().orderBy('effectiveOn').orderBy('id').execute()

/** To find these, the database counts the lines of every order that was ever applied. */
const allWaiting = cached((db: Reader) => waiting(db).selectAll().execute())

/** The same orders as `ordersToKey`, in no particular order, from a cache that all readers share. */
export const cachedOrdersToKey = async (db: Reader, ability: Ability) =>
  (await allWaiting(db)).filter((order) => can(ability, 'draft', 'Order', order))

export const ordersKeyed = (db: Reader, ability: Ability) =>
  db
    .selectFrom('personnelOrder')
    .where(editable(ability))
    .selectAll()
    .where('id', 'in', db.selectFrom('keyedLine').select('orderId').where('stale', '=', 0))
    .orderBy('effectiveOn', 'desc')
    .orderBy('id')

export const keyedLinesOf = (db: Reader, orderId: string) =>
  db.selectFrom('keyedLine').selectAll().where('orderId', '=', orderId).execute()

export const dropKeyed = (db: Writer, ids: string[]) =>
  inBatches(ids, (batch) => db.deleteFrom('keyedLine').where('id', 'in', batch).execute())

/** Lines that are corrected or taken back come on the list again, if they were keyed. */
export const keyAnew = (db: Writer, lineIds: string[]) =>
  inBatches(lineIds, (batch) => db.updateTable('keyedLine').set({stale: 1}).where('id', 'in', batch).execute())
