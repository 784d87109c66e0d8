// Finds the units affected by a personnel order. Someone whose delegated signing authority covers only certain agencies
// may sign the order only if it covers all these units.
import type {Reader} from '#core'
import {parseGrantedAuthority} from './acting/acting.ts'
import {listOrdersSharingApproval} from './folder.store.ts'
import {listOrderLines, orderById} from './order.store.ts'
import {isCrossProvinceMove, undoesAnotherOrder} from './order.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'
import {loadPrintedValuesBeforeOrder} from './values-before.store.ts'

/**
 * Whether a line of a personnel order needs a signer with authority over the whole province. A transfer to or from
 * another province does, because it reaches beyond any one agency. So does a delegation, because delegated authority
 * cannot be passed on.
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

/**
 * Lists the units that a personnel order affects: each named official's unit before and after the order. If the order
 * undoes an earlier order, that order's units are included too.
 */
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
