import {defineInvariant} from '#core'
import type {OrderTable} from './tables.ts'
import {listUndoneOrderIds, loadUndoingOrders} from './undoing.store.ts'

/**
 * An order is corrected or cancelled by one order at a time. Two that have both been applied are history, which nobody
 * can correct, so they do not count.
 */
export const orderUndoneOnce = defineInvariant({
  name: 'personnel.order',
  record: 'Order',
  table: 'personnelOrder',
  correctedBy: 'draft',
  touchedBy: {hears: ['Order'], ids: listUndoneOrderIds},
  load: async (db, ids) => [...(await loadUndoingOrders(db, ids))].map(([id, undoing]) => ({id, undoing})),
  check({undoing}: {undoing: readonly Pick<OrderTable, 'state'>[]}) {
    const issued = undoing.filter(({state}) => state === 'in-force' || state === 'applied')
    if (issued.length < 2 || issued.every(({state}) => state === 'applied')) return []
    return [{isDuplicate: true, size: issued.length - 1, message: {key: 'order.problem.undoneAlready'}} as const]
  },
})
