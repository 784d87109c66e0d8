import {inBatches, type Reader} from '#core'
import type {Day} from '#thai'
import type {OrderAction} from '../order.ts'
import type {OrderTable} from '../tables.ts'

/** The day on which each of these orders was undone. */
export async function undoneOn(db: Reader, orders: readonly OrderTable[]): Promise<Map<string, Day>> {
  const ids = orders.filter(({state}) => state === 'cancelled').map(({id}) => id)
  const found = new Map<string, Day>()
  await inBatches(ids, async (batch) => {
    const rows = await db
      .selectFrom('personnelOrder')
      .select(['correctsOrderId', 'effectiveOn'])
      .where('correctsOrderId', 'in', batch)
      .where('state', '=', 'applied')
      .execute()
    for (const {correctsOrderId, effectiveOn} of rows) found.set(correctsOrderId ?? '', effectiveOn)
  })
  return found
}

/** The lines of orders that were undone after a day, with the day from which they are no longer judged. */
export const linesUndone = (db: Reader, actions: readonly OrderAction[], after: Day) =>
  db
    .selectFrom('personnelOrder as undoing')
    .innerJoin('personnelOrderLine as line', 'line.orderId', 'undoing.correctsOrderId')
    .select(['line.id', 'undoing.effectiveOn as day'])
    .where('undoing.effectiveOn', '>', after)
    .where('line.action', 'in', actions)
    .execute()
