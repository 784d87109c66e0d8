// The appointment of a former official is labelled a reinstatement (บรรจุกลับ), although it is stored as the ordinary
// type `instate`.
import type {Reader, Translate} from '#core'
import {addDays} from '#thai'
import {loadDatedRowsInForce} from '../official/moment/moment.store.ts'
import {isNotAppointed, leftServiceStatus, type StoredStatus} from '../official/official-status.ts'
import {listOrderLines, orderById} from './order.store.ts'
import {contractStaffCategory} from './renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'

/**
 * Finds the lines that reinstate a former official. A correction is judged by the time before the order that it
 * replaces.
 */
export async function findReinstatingLines(db: Reader, order: OrderTable, lines: readonly OrderLineTable[]) {
  const appointing = lines.filter(({action}) => action === 'instate')
  if (appointing.length === 0) return []
  const original = order.correctsOrderId === null ? undefined : await orderById(db, order.correctsOrderId)
  const isReplaced = original?.state === 'applied' && original.effectiveOn < order.effectiveOn
  const eve = addDays((isReplaced ? original : order).effectiveOn, -1)
  const ids = appointing.map(({officialId}) => officialId)
  const before = await loadDatedRowsInForce(db, 'officialStatus', ids, eve)
  return appointing.filter(({officialId}) => {
    const row = before.get(officialId) as StoredStatus | undefined
    return row?.status === leftServiceStatus && !isNotAppointed(row)
  })
}

/**
 * Returns the IDs of the order lines that reinstate a former official, and of the appointment orders that consist only
 * of such lines.
 */
export async function findReinstatementIds(db: Reader, orders: readonly OrderTable[]): Promise<Set<string>> {
  const found = new Set<string>()
  for (const order of orders.filter(({kind}) => kind === 'instate' || kind === 'correct')) {
    const lines = await listOrderLines(db, order.id)
    const returning = await findReinstatingLines(db, order, lines)
    for (const {id} of returning) found.add(id)
    if (order.kind === 'instate' && lines.length > 0 && returning.length === lines.length) found.add(order.id)
  }
  return found
}

/** Whether a line hires a government employee, who is not instated like a civil servant. */
export const isHiringLine = ({action}: OrderLineTable, person?: {personnelType: string | null}): boolean =>
  action === 'instate' && person?.personnelType === contractStaffCategory

/** The name of an order's kind, or of a line's action. */
export const formatOrderKind = (kind: string, isReinstatement: boolean, t: Translate): string =>
  t(isReinstatement ? 'duplicate.reinstatement' : `order.kind.${kind}`)
