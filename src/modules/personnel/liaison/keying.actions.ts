// Tracks which entries of orders HR has retyped into DPIS or SEIS.
import {insertMany, type Reader, type Tx} from '#core'
import {pluckIds} from '#lib'
import {type RowSelection, requireSelectedRows} from '#web'
import {orders} from '../order/order.store.ts'
import {grantsMandate} from '../order/order.ts'
import type {OrderLineTable, OrderTable} from '../order/tables.ts'
import {deleteExternalEntryMarks, loadLinesAndMarks} from './keying.store.ts'
import type {OrderLineDataEntryReceipt} from './tables.ts'

export const keyingViews = ['toKey', 'keyed'] as const
export type KeyingView = (typeof keyingViews)[number]

/** An entry to retype. `line` is null if the entry was retyped earlier and must now be removed there. */
type LineToEnter = {
  id: string
  officialId: string
  line: OrderLineTable | null
  tick: OrderLineDataEntryReceipt | null
}

type OrderWithLines = {order: OrderTable; lines: readonly LineToEnter[]}

/** Lists, for each order, the entries that are still to be entered, or those that have been. */
export async function listLinesForExternalEntry(
  db: Reader,
  some: readonly OrderTable[],
  view: KeyingView,
): Promise<OrderWithLines[]> {
  const stored = await loadLinesAndMarks(db, pluckIds(some))
  return some.map((order) => {
    const ticks = new Map(stored.marks.get(order.id)?.map((tick) => [tick.id, tick]))
    const lines = (stored.lines.get(order.id) ?? []).filter(
      ({id, action}) => !grantsMandate(action) && (order.state === 'applied' || ticks.get(id)?.stale === 0),
    )
    const currentLineIds = new Set(pluckIds(lines))
    const all: LineToEnter[] = [
      ...lines.map((line) => ({id: line.id, officialId: line.officialId, line, tick: ticks.get(line.id) ?? null})),
      ...[...ticks.values()].flatMap((tick) => (currentLineIds.has(tick.id) ? [] : {...tick, line: null, tick})),
    ]
    return {order, lines: all.filter(({tick}) => (tick?.stale === 0) === (view === 'keyed'))}
  })
}

/** Marks entries as entered. If `from` is 'keyed', it removes their marks instead. The orders must be locked. */
export async function toggleExternalEntryMarks(tx: Tx, some: readonly OrderWithLines[], from: KeyingView) {
  await deleteExternalEntryMarks(
    tx.db,
    some.flatMap(({lines}) => lines.flatMap(({tick}) => tick?.id ?? [])),
  )
  const mark = {stale: 0, keyedOn: tx.today, keyedByName: tx.actor.name}
  const marks = (from === 'toKey' ? some : []).flatMap(({order, lines}) =>
    lines.flatMap(({id, officialId, line}) => (line ? {id, officialId, orderId: order.id, ...mark} : [])),
  )
  await insertMany(tx.db, 'keyedLine', marks)
  for (const {order, lines} of some)
    orders.tell(tx, order, from === 'toKey' ? 'keyed' : 'unkeyed', {after: {lines: lines.length}})
}

/**
 * Toggles the marks of the selected entries of one order.
 * @returns the number of entries
 * @throws Refusal not-found, forbidden; conflict if the entries have changed
 */
export async function toggleOrderLinesEnteredExternally(tx: Tx, id: string, from: KeyingView, ticks: RowSelection) {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  const [listed] = await listLinesForExternalEntry(tx.db, [order], from)
  const lines = requireSelectedRows(listed?.lines ?? [], ticks)
  await toggleExternalEntryMarks(tx, [{order, lines}], from)
  return lines.length
}
