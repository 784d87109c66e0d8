// Marks all entries of the orders that are ticked in a list as entered in DPIS or SEIS.
import {can, canSome} from '#core'
import {defineBulkAction} from '#services/lists'
import {formatOrderNumber, ordersPath} from '../order/order.ts'
import type {OrderTable} from '../order/tables.ts'
import {listLinesForExternalEntry, toggleExternalEntryMarks} from './keying.actions.ts'
import {loadReadableOrders} from './keying.store.ts'
import {externalEntryPath} from './liaison.ts'

export const markOrdersEntered = defineBulkAction({
  path: `${externalEntryPath}/selection`,
  messages: 'liaison.keying.bulk',
  kind: 'Order',
  listPath: ordersPath,
  allows: (ability) => canSome(ability, 'draft', 'Order'),
  load: ({db, tx, ability}, ids): Promise<OrderTable[]> => loadReadableOrders(db, tx, ability, ids),
  describe: (order) => ({name: order.subject, under: `${order.issuer} ${formatOrderNumber(order) ?? ''}`}),
  async plan({db, ability, t}, selected) {
    const draftable = selected.filter((order) => can(ability, 'draft', 'Order', order))
    const pending = (await listLinesForExternalEntry(db, draftable, 'toKey')).filter(({lines}) => lines.length > 0)
    const counts = new Map(pending.map(({order, lines}) => [order.id, lines.length]))
    return {
      outcomes: selected.map((order) => {
        const {id, state} = order
        const count = counts.get(id)
        if (count) return {id, change: t('liaison.keying.bulk.change', {count})}
        if (!can(ability, 'draft', 'Order', order)) return {id, refusals: [t('refusal.forbidden')]}
        return {
          id,
          refusals: [t(state === 'applied' ? 'liaison.keying.bulk.nothing' : 'liaison.keying.bulk.notApplied')],
        }
      }),
      write: (tx) => toggleExternalEntryMarks(tx, pending, 'toKey'),
    }
  },
})
