// The units that an order concerns. A delegate who is limited to agencies may sign only if they include all these units.
import type {Reader} from '#core'
import {parseGrantedAuthority} from './acting/acting.ts'
import {listOrdersSharingApproval} from './folder.store.ts'
import {listOrderLines, orderById} from './order.store.ts'
import {isCrossProvinceMove, undoesAnotherOrder} from './order.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'
import {loadPrintedValuesBeforeOrder} from './values-before.store.ts'

/**
 * Whether an entry needs province-wide authority: a move to or from another province goes beyond any agency, and a
 * delegate cannot delegate further.
 */
const concernsProvince = ({action}: OrderLineTable): boolean => isCrossProvinceMove(action) || action === 'delegate'

async function unitsOfLines(db: Reader, order: OrderTable): Promise<string[]> {
  const lines = await listOrderLines(db, order.id)
  if (lines.length === 0) return []
  const {postings} = await loadPrintedValuesBeforeOrder(db, lines, order)
  return lines.flatMap((line) => {
    if (concernsProvince(line)) return [order.unitId]
    const from = String(postings.get(line.officialId)?.unitId ?? order.unitId)
    return [from, line.toUnitId ?? from, ...(parseGrantedAuthority(line)?.agencies ?? [])]
  })
}

/** Returns the units of the order's people before and after it, including those of an order that it undoes. */
export async function listOrderUnitIds(db: Reader, order: OrderTable): Promise<string[]> {
  const undone = undoesAnotherOrder(order.kind) ? await orderById(db, order.correctsOrderId ?? '') : undefined
  return [...new Set([...(await unitsOfLines(db, order)), ...(undone ? await unitsOfLines(db, undone) : [])])]
}

/** Lists the units concerned by all orders that share this order's approval request. */
export async function listOrderRequestUnitIds(db: Reader, id: string): Promise<string[]> {
  const order = await orderById(db, id)
  const folder = order ? await listOrdersSharingApproval(db, order) : []
  return (await Array.fromAsync(folder, (each) => listOrderUnitIds(db, each))).flat()
}
