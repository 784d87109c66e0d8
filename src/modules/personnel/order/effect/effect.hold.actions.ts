// Holds the effect of an issued order while something prevents it, and releases it once the obstacle is gone.
import {type Caller, type Deps, type Listener, type Tx, transact} from '#core'
import {pluckIds, readJson} from '#lib'
import {scheduleJob} from '#services/jobs'
import {listUnappliedOrders} from '../expected-holdings.store.ts'
import {listPositionObstacles} from '../line/line.holders.store.ts'
import {hasHeldOrders, listOrderLines, orderById, orders} from '../order.store.ts'
import {applyOrdersJob, isPositionConflict, type OrderLineProblems} from '../order.ts'
import type {OrderTable} from '../tables.ts'

/** Saves the reasons why an issued order cannot be applied. HR then has a task that names them. */
export async function holdOrder(tx: Tx, id: string, problems: OrderLineProblems[]): Promise<void> {
  const order = await orders.locked(tx, id, null)
  const text = JSON.stringify(problems)
  if (order.state !== 'in-force' || order.heldUp === text) return
  await orders.change(tx, order, {heldUp: text}, 'held-up')
}

const listObstacles = async ({db}: Pick<Tx, 'db'>, order: OrderTable, released?: readonly string[]) =>
  listPositionObstacles(db, order, await listOrderLines(db, order.id), released)

/** Holds an issued order, without waiting for its effective date, if it needs a position that is not free. */
export async function holdOrderForPosition(tx: Tx, id: string): Promise<void> {
  const order = await orderById(tx.db, id)
  const problems = order?.state === 'in-force' ? await listObstacles(tx, order) : []
  if (problems.length > 0) await holdOrder(tx, id, problems)
}

const awaitsPosition = ({heldUp}: OrderTable): boolean =>
  heldUp !== null && readJson(heldUp).every(({problems}) => problems.every(isPositionConflict))

/** Releases the largest group of these orders that have no obstacle if they all apply, as in an exchange of positions. */
async function releaseTogether(tx: Tx, ids: readonly string[]): Promise<void> {
  const free: OrderTable[] = []
  for (const id of ids) {
    const order = await orders.locked(tx, id, null)
    if (order.state === 'in-force' && awaitsPosition(order) && (await listObstacles(tx, order, ids)).length === 0)
      free.push(order)
  }
  if (free.length === 0) return
  if (free.length < ids.length) return releaseTogether(tx, pluckIds(free))
  await tx.applyOrHold(async () => {
    for (const order of free) await orders.change(tx, order, {heldUp: null}, 'released')
  })
}

/** Checks all unapplied orders against the positions. Of two that compete for one position, the later is held. */
export async function reviewHeldOrders(deps: Deps, caller: Caller): Promise<void> {
  for (const {id, heldUp, salaryRoundId} of (await listUnappliedOrders(deps.db)).toReversed())
    if (heldUp === null && salaryRoundId === null) await transact(deps, caller, (tx) => holdOrderForPosition(tx, id))
  const listWaiting = async () => pluckIds((await listUnappliedOrders(deps.db)).filter(awaitsPosition))
  for (const id of await listWaiting()) await transact(deps, caller, (tx) => releaseTogether(tx, [id]))
  const waiting = await listWaiting()
  if (waiting.length > 1) await transact(deps, caller, (tx) => releaseTogether(tx, waiting))
  // The obstacle of an order that still waits may be another one by now.
  for (const id of await listWaiting()) await transact(deps, caller, (tx) => holdOrderForPosition(tx, id))
}

/** Tries the held orders again after a change that may have removed an obstacle. */
export const retryHeldOrders: Listener = {
  hears: ['Official', 'Order', 'Position'],
  async listen({db}, events) {
    const mayHelp = events.some(({subject, type}) => subject !== 'Order' || /\.(issued|applied|.+-changed)$/.test(type))
    if (mayHelp && (await hasHeldOrders(db))) await scheduleJob(db, {kind: applyOrdersJob, slot: applyOrdersJob})
  },
}
