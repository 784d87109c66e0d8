// The orders of a salary round go up together: one request, about one of them, decides them all.
import type {Reader} from '#core'
import {amends} from './increase/increase.ts'
import {linesOf} from './order.store.ts'
import type {OrderTable} from './tables.ts'

/** In the order in which they are numbered: each comes after those that it cites or builds on. */
const ofRounds = (db: Reader) =>
  db.selectFrom('personnelOrder').selectAll().where('salaryRoundId', 'is not', null).orderBy('id')

/** The orders that the request about this one decides. */
export async function folderOf(db: Reader, order: OrderTable): Promise<OrderTable[]> {
  return order.folderId === order.id ? ofRounds(db).where('folderId', '=', order.id).execute() : [order]
}

export const linesOfFolder = async (db: Reader, order: OrderTable) =>
  (await Promise.all((await folderOf(db, order)).map(({id}) => linesOf(db, id)))).flat()

/** This order and those that can take its next step with it: the drafts of its round, all drafted amendments, or its folder. */
export async function ordersInStep(db: Reader, order: OrderTable): Promise<OrderTable[]> {
  if (!order.terms) return [order]
  const {unitId, state, secret} = order
  const alike = await ofRounds(db)
    .where((where) => where.and({unitId, state, secret}))
    .execute()
  if (state !== 'draft') return alike.filter(({folderId}) => folderId === order.folderId)
  const batchOf = (each: OrderTable) => (amends(each) ? 'amendments' : each.salaryRoundId)
  return alike.filter((each) => each.terms && batchOf(each) === batchOf(order))
}
