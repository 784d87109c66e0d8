// The units that an order concerns. A delegate who is limited to agencies may sign only if they include all these units.
import type {Reader} from '#core'
import {powerOf} from './acting/acting.ts'
import {printedEveOf} from './eve.store.ts'
import {folderOf} from './folder.store.ts'
import {linesOf, orderById} from './order.store.ts'
import {crossesProvince, undoes} from './order.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'

/**
 * Whether an entry needs province-wide authority: a move to or from another province goes beyond any agency, and a
 * delegate cannot delegate further.
 */
const concernsProvince = ({action}: OrderLineTable): boolean => crossesProvince(action) || action === 'delegate'

async function unitsOfLines(db: Reader, order: OrderTable): Promise<string[]> {
  const lines = await linesOf(db, order.id)
  if (lines.length === 0) return []
  const {postings} = await printedEveOf(db, lines, order)
  return lines.flatMap((line) => {
    if (concernsProvince(line)) return [order.unitId]
    const from = String(postings.get(line.officialId)?.unitId ?? order.unitId)
    return [from, line.toUnitId ?? from, ...(powerOf(line)?.agencies ?? [])]
  })
}

/** Returns the units of the order's people before and after it, including those of an order that it undoes. */
export async function unitsOfOrder(db: Reader, order: OrderTable): Promise<string[]> {
  const undone = undoes(order.kind) ? await orderById(db, order.correctsOrderId ?? '') : undefined
  return [...new Set([...(await unitsOfLines(db, order)), ...(undone ? await unitsOfLines(db, undone) : [])])]
}

/** Lists the units concerned by all orders that share this order's approval request. */
export async function unitsOfRequest(db: Reader, id: string): Promise<string[]> {
  const order = await orderById(db, id)
  const folder = order ? await folderOf(db, order) : []
  return (await Array.fromAsync(folder, (each) => unitsOfOrder(db, each))).flat()
}
