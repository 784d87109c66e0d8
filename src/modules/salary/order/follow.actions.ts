// Keeps a round and its lines in step with its orders, which are issued and cancelled in the personnel module.

import type {Recorded, Tx} from '#core'
import {allEditions, changeLines} from '../line/line.store.ts'
import {ordersOfRound, rounds, roundsOfOrders} from '../round/round.store.ts'
import type {LineState, SalaryLineTable} from '../tables.ts'
import {isGivenUp, isIssued} from './order.ts'
import {type News, payerNews} from './payer-news.ts'

/** A rejected order may be proposed again, when its rejection was recorded wrongly. */
const endings = /\.(issued|cancelled|discarded|rejected|proposed)$/

export async function followOrders(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const orderIds = [...new Set(events.flatMap(({type, subjectId}) => (endings.test(type) ? subjectId : [])))]
  const news = events.flatMap(({type, subjectId}) => (/\.(issued|cancelled)$/.test(type) ? subjectId : []))
  for (const id of await roundsOfOrders(tx.db, orderIds)) await followRound(tx, id, news)
  await tx.flush()
}

/** The payer's list is out of date once an order comes into force or loses it. */
async function followRound(tx: Tx, id: string, news: string[]): Promise<void> {
  const isListChanged = news.length > 0
  const round = await rounds.locked(tx, id, null)
  if (!round.orderedOn && !isListChanged) return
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
    // a result that holds again needs a new letter
    changed.map((line) => [
      line,
      {state: stateOf(line), letterSentOn: line.state === 'replaced' ? null : line.letterSentOn},
    ]),
  )
  const [orderedOn = null] = [...orders.values()].flatMap((order) => (isIssued(order) && order.orderedOn) || []).sort()
  const sentToPayerOn = isListChanged ? null : round.sentToPayerOn
  const isNew = ({order, paper}: News) => news.includes(order.id) && (paper !== order || isIssued(order))
  const sent = (await payerNews(tx.db, [...orders.values()])).flatMap((each) => (isNew(each) ? [] : each.paper.id))
  const sentOrders = isListChanged && round.sentToPayerOn ? JSON.stringify(sent) : (round.sentOrders ?? null)
  const state = round.state === 'open' ? 'open' : orderedOn === null ? 'settled' : 'ordered'
  if (changed.length > 0 || isListChanged || orderedOn !== round.orderedOn)
    await rounds.change(tx, round, {orderedOn, sentToPayerOn, sentOrders, state}, 'followed')
}
