// The appointment of a former official is labelled a reinstatement (บรรจุกลับ), although it is stored as the ordinary
// type `instate`.
import type {Reader, Translate} from '#core'
import {addDays} from '#thai'
import {loadDatedRowsInForce} from '../official/moment/moment.store.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {listOrderLines} from './order.store.ts'
import type {OrderTable} from './tables.ts'

/**
 * Returns the IDs of the order lines that reinstate a former official, and of the personnel orders that consist only of
 * such lines.
 */
export async function findReinstatementIds(db: Reader, orders: readonly OrderTable[]): Promise<Set<string>> {
  const found = new Set<string>()
  for (const order of orders.filter(({kind}) => kind === 'instate')) {
    const lines = await listOrderLines(db, order.id)
    const ids = lines.map(({officialId}) => officialId)
    const before = await loadDatedRowsInForce(db, 'officialStatus', ids, addDays(order.effectiveOn, -1))
    const returning = lines.filter(
      ({officialId, action}) => action === 'instate' && before.get(officialId)?.status === leftServiceStatus,
    )
    for (const {id} of returning) found.add(id)
    if (lines.length > 0 && returning.length === lines.length) found.add(order.id)
  }
  return found
}

/** The name of an order's kind, or of a line's action. */
export const formatOrderKind = (kind: string, isReinstatement: boolean, t: Translate): string =>
  t(isReinstatement ? 'duplicate.reinstatement' : `order.kind.${kind}`)
