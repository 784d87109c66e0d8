import {insertMany, type Reader, type Tx} from '#core'
import {conflict, idsOf} from '#lib'
import {type Ticks, tickedAmong} from '#web'
import {linesOf, orders} from '../order/order.store.ts'
import {givesPower} from '../order/order.ts'
import type {OrderLineTable, OrderTable} from '../order/tables.ts'
import {dropKeyed, keyedLinesOf, ordersToKey} from './keying.store.ts'
import type {KeyedLine} from './tables.ts'

/** `line` is null for what was keyed and has to be taken out again. */
export type ToKey = {id: string; officialId: string; line: OrderLineTable | null; tick: KeyedLine | null}

export async function keyingOf(db: Reader, order: OrderTable): Promise<Record<'toKey' | 'keyed', ToKey[]>> {
  const ticks = new Map((await keyedLinesOf(db, order.id)).map((tick) => [tick.id, tick]))
  const lines = (await linesOf(db, order.id)).filter(
    ({id, action}) => !givesPower(action) && (order.state === 'applied' || ticks.get(id)?.stale === 0),
  )
  const standing = new Set(idsOf(lines))
  const all: ToKey[] = [
    ...lines.map((line) => ({id: line.id, officialId: line.officialId, line, tick: ticks.get(line.id) ?? null})),
    ...[...ticks.values()].flatMap((tick) => (standing.has(tick.id) ? [] : {...tick, line: null, tick})),
  ]
  return {toKey: all.filter(({tick}) => tick?.stale !== 0), keyed: all.filter(({tick}) => tick?.stale === 0)}
}

/** Ticks lines of an order, or takes their ticks back. Without `ticks`, all. @returns how many */
export async function keyLines(tx: Tx, id: string, from: 'toKey' | 'keyed', ticks?: Ticks): Promise<number> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  const listed = (await keyingOf(tx.db, order))[from]
  const rows = ticks ? tickedAmong(listed, ticks) : listed
  if (rows.length === 0) throw conflict('list.tickChanged')
  await dropKeyed(
    tx.db,
    rows.flatMap(({tick}) => tick?.id ?? []),
  )
  const tick = {orderId: id, stale: 0, keyedOn: tx.today, keyedByName: tx.actor.name}
  const keyed = from === 'toKey' ? rows.filter(({line}) => line !== null) : []
  await insertMany(
    tx.db,
    'keyedLine',
    keyed.map(({id, officialId}) => ({id, officialId, ...tick})),
  )
  orders.tell(tx, order, from === 'toKey' ? 'keyed' : 'unkeyed', {after: {lines: rows.length}})
  return rows.length
}

/** Ticks whole orders. @returns how many lines @throws Refusal conflict */
export async function keyOrders(tx: Tx, ticks: Ticks): Promise<number> {
  let count = 0
  for (const {id} of tickedAmong(await ordersToKey(tx.db, tx.ability), ticks)) count += await keyLines(tx, id, 'toKey')
  return count
}
