// Keeps a round and its lines in step with its orders, which are issued and cancelled in the personnel module.
import type {Recorded, Tx} from '#core'
import {allEditions, changeLines} from '../line/line.store.ts'
import {ordersOfRound, rounds, roundsOfOrders} from '../round/round.store.ts'
import type {LineState, SalaryLineTable} from '../tables.ts'
import {isGivenUp, isIssued} from './order.ts'

export async function followOrders(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const orderIds = [...new Set(events.map(({subjectId}) => subjectId))]
  for (const id of await roundsOfOrders(tx.db, orderIds)) await followRound(tx, id)
  await tx.flush()
}

async function followRound(tx: Tx, id: string): Promise<void> {
  const round = await rounds.locked(tx, id, null)
  if (round.state === 'open') return
  const orders = new Map((await ordersOfRound(tx.db, id)).map((order) => [order.id, order]))
  const all = await allEditions(tx.db, id)
  const orderOf = ({orderId}: SalaryLineTable) => orders.get(orderId ?? '') ?? {state: 'none'}
  const standing = new Map(all.filter((line) => isIssued(orderOf(line))).map((line) => [line.officialId, line.edition]))

  function stateOf(line: SalaryLineTable): LineState {
    if (line.edition > 1 && isGivenUp(orderOf(line))) return 'dropped'
    const edition = standing.get(line.officialId) ?? 0
    if (line.edition <= edition) return line.edition === edition ? 'ordered' : 'replaced'
    return line.orderId === null ? 'open' : 'drafted'
  }

  const changed = all.filter((line) => line.state !== stateOf(line))
  await changeLines(
    tx.db,
    changed.map((line) => [line, {state: stateOf(line)}]),
  )
  const [orderedOn = null] = [...orders.values()].flatMap((order) => (isIssued(order) && order.orderedOn) || []).sort()
  // the payer's list is out of date once another result comes into force or loses it
  const isListChanged = changed.some((line) => line.state === 'ordered' || stateOf(line) === 'ordered')
  const sentToPayerOn = isListChanged ? null : round.sentToPayerOn
  const state = orderedOn === null ? 'settled' : 'ordered'
  if (changed.length > 0 || orderedOn !== round.orderedOn)
    await rounds.change(tx, round, {orderedOn, sentToPayerOn, state}, 'followed')
}
