// What orders leave to be keyed follows from the orders themselves; only the ticks are stored.
import {type Ability, inBatches, type Reader, visible, type Writer} from '#core'
import {givesPower, orderActions} from '../order/order.ts'
import type {} from './tables.ts'

const editableOrders = (db: Reader, ability: Ability) =>
  db.selectFrom('personnelOrder').where(visible(ability, 'draft', 'Order', 'personnelOrder'))

/** The orders that leave something to key, those that took effect first coming first. */
const waiting = (db: Reader, ability: Ability) =>
  editableOrders(db, ability).where(({or, and, eb, exists, selectFrom}) =>
    or([
      and([
        eb('state', '=', 'applied'),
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
  waiting(db, ability).selectAll().orderBy('effectiveOn').orderBy('id').execute()

export const countOrdersToKey = async (db: Reader, ability: Ability): Promise<number> =>
  Number(
    (
      await waiting(db, ability)
        .select(({fn}) => fn.countAll().as('count'))
        .executeTakeFirst()
    )?.count ?? 0,
  )

export const ordersKeyed = (db: Reader, ability: Ability) =>
  editableOrders(db, ability)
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
