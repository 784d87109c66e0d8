// Turns a round into draft orders, and back. The orders are decided, issued and applied like any other.
import {type Deps, type Recorded, type Tx, translator} from '#core'
import {conflict, idsOf, invalid, type Problem} from '#lib'
import {discardIncrease, type OrderTable, orderTerms} from '#modules/personnel'
import {planJob} from '#services/jobs'
import {lawOf} from '../law.ts'
import {allEditions, changeLines, linesOfRound} from '../line/line.store.ts'
import {increaseOfLine, termsOf, totalsOf} from '../pool/pool.ts'
import {changesOf} from '../round/changes.ts'
import {figuresMark} from '../round/read-round.ts'
import {openRound, takeOverChanges} from '../round/round.actions.ts'
import {ordersOfRound, poolsOf, rounds, roundsOfOrders} from '../round/round.store.ts'
import {daysOf, recheckJob, roundPath} from '../round/round.ts'
import type {LineState, SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {type Heading, orderDrafter} from './draft.actions.ts'
import {isGivenUp, isIssued, isOrderedHere, screeningText} from './order.ts'
import {type News, payerNews} from './payer-news.ts'
import {withPay} from './rework.ts'

const t = translator('th')

const problem = (key: string, values = {}): Problem => ({
  field: '',
  message: {key: `salaryRound.problem.${key}`, values},
})

/** Reads the results that are not yet in an order, by pool, and the problems that prevent drafting their orders. */
async function readOpen(tx: Tx, deps: Deps, round: SalaryRoundTable, funding: string | null) {
  const law = await lawOf(deps, tx.db, round)
  const all = await linesOfRound(tx.db, round.id)
  const byPool = Map.groupBy(all, ({poolId}) => poolId)
  const pools = (await poolsOf(tx.db, round.id)).map((pool) => {
    const own = byPool.get(pool.id) ?? []
    const terms = termsOf(pool)
    const results = own
      .filter((line) => line.state === 'open' && isOrderedHere(line))
      .map((line) => ({line, increase: increaseOfLine(line, terms.rates, law)}))
    // An official who joins an already ordered pool is entitled to its percentages, even if the budget is spent.
    const isFixed = own.some(({state}) => state === 'ordered')
    return {pool, results, isFixed, ...totalsOf(own, terms, law)}
  })
  const {count} = await changesOf(deps, tx.db, round)
  const {to} = daysOf(round)
  const isOverLimit = pools.some(({results}) => results.some(({increase}) => increase.percent > law.most))
  const problems = [
    ...(tx.today < to ? [problem('notOver', {day: to})] : []),
    ...(count > 0 ? [problem('changed', {count})] : []),
    ...pools.flatMap(({pool, results, people, withoutRate, remainder, isFixed}) => [
      ...(people.unanswered > 0 ? [problem('unanswered', {pool: pool.name, count: people.unanswered})] : []),
      ...(withoutRate > 0 ? [problem('withoutRate', {pool: pool.name, count: withoutRate})] : []),
      ...(remainder < 0 && results.length > 0 && !(isFixed && funding)
        ? [problem(isFixed ? 'needsFunding' : 'over', {pool: pool.name, over: -remainder})]
        : []),
    ]),
    ...(isOverLimit ? [problem('overLimit')] : []),
    ...(round.screenedOn === null ? [problem('notScreened')] : []),
    ...(all.every(({verdict}) => verdict === 'elsewhere' || verdict === 'left') ? [problem('nobody')] : []),
  ]
  return {pools, problems}
}

/**
 * Drafts a round's orders. Officials who get no increase are listed in the annex too, with the reason.
 * @returns the problems that prevent drafting; if there are any, nothing is written
 */
async function draftOrders(tx: Tx, deps: Deps, id: string, heading: Heading, funding: string | null) {
  const round = await openRound(tx, id)
  const {pools, problems} = await readOpen(tx, deps, round, funding)
  if (problems.length > 0) return problems
  const figures = await figuresMark(deps, tx.db, round)
  const screenedFigures = round.screenedFigures ?? figures
  const isAsScreened = screenedFigures === figures
  const screening = `${screeningText(round)}${isAsScreened ? '' : ` ${t('salaryRound.changedSinceScreening')}`}`
  const draft = await orderDrafter(tx, round)
  const changes: [SalaryLineTable, Partial<SalaryLineTable>][] = []
  for (const {pool, budget, used, results: own} of pools) {
    const terms = {budget, used, screening, funding, arrearsUntil: null, waitsFor: []}
    const common = {pool, heading, terms, correctsOrderId: null}
    const all = await withPay(tx.db, round, own)
    for (const retires of [0, 1]) {
      const results = all.filter(({line}) => line.retires === retires)
      if (results.length === 0) continue
      const orderId = await draft({...common, kind: 'salary', results})
      for (const {line, increase} of results) changes.push([line, {...increase, orderId, state: 'drafted'}])
      const special = results.filter(({increase}) => increase.specialPay > 0)
      if (special.length > 0)
        await draft({...common, kind: 'special-pay', results: special, terms: {...terms, waitsFor: [orderId]}})
    }
  }
  await changeLines(tx.db, changes)
  await rounds.change(tx, round, {state: round.orderedOn ? 'ordered' : 'settled', screenedFigures}, 'settled')
  return []
}

/**
 * Drafts the orders for a round's open results.
 * @throws Refusal invalid with every problem that prevents drafting
 */
export async function settleRound(tx: Tx, deps: Deps, id: string, cites: string, funding: string | null = null) {
  const problems = await draftOrders(tx, deps, id, {cites}, funding)
  if (problems.length > 0) throw invalid(problems)
}

const unsettled = {
  state: 'open',
  percent: null,
  calculated: null,
  raised: null,
  specialPay: null,
  orderId: null,
  letterSentOn: null,
  toAmend: null,
} as const

/**
 * Discards these orders and the orders that depend on them, and reopens the round for their lines.
 * @returns the number of reopened lines
 */
async function release(tx: Tx, round: SalaryRoundTable, orders: readonly OrderTable[], reason: string) {
  const ids = new Set(idsOf(orders))
  const all = await allEditions(tx.db, round.id)
  const freed = all.filter(
    ({edition, state, orderId}) => edition === 1 && state === 'drafted' && ids.has(orderId ?? ''),
  )
  for (const order of await ordersOfRound(tx.db, round.id)) {
    const restsOn = [order.id, order.correctsOrderId, ...(orderTerms(order)?.waitsFor ?? [])]
    const isForAll = order.kind === 'special-pay' && !order.terms && freed.some(({specialPay}) => specialPay)
    if (!isForAll && !restsOn.some((id) => ids.has(id ?? ''))) continue
    ids.add(order.id)
    await discardIncrease(tx, order.id, reason)
  }
  await changeLines(
    tx.db,
    freed.map((line) => [line, unsettled]),
  )
  await rounds.change(tx, round, {state: 'open', publishedOn: null}, 'reopened', {reason})
  return freed.length
}

/**
 * Reopens a round for officials in draft or abandoned orders, and for officials not yet in the round. Other orders are
 * not affected.
 */
export async function reopenRound(tx: Tx, deps: Deps, id: string, reason: string): Promise<void> {
  const round = await rounds.lockForUpdate(tx, id, 'edit', null)
  if (round.state === 'open') throw conflict('salaryRound.problem.open')
  const loose = (await ordersOfRound(tx.db, id)).filter(
    (order) => order.kind === 'salary' && !order.correctsOrderId && (order.state === 'draft' || isGivenUp(order)),
  )
  if ((await release(tx, round, loose, reason)) === 0 && (await changesOf(deps, tx.db, round)).added.length === 0)
    throw conflict('order.problem.increaseUnderWay')
}

/**
 * Replaces outdated draft orders with new drafts from the current records. If facts are missing or the budget is
 * exceeded, the round stays open for HR to decide.
 */
export async function redraftOrders(tx: Tx, deps: Deps, drafts: readonly OrderTable[], outdated: OrderTable[]) {
  const {
    salaryRoundId,
    preamble = null,
    cites,
    secret,
    delegationCited,
    resolutionId,
    resolutionCited,
  } = outdated[0] as OrderTable
  const round = await rounds.lockForUpdate(tx, salaryRoundId ?? '', 'edit', null)
  const others = idsOf(await ordersOfRound(tx.db, round.id)).filter((id) => !idsOf(drafts).includes(id))
  await release(tx, round, outdated, t('salaryRound.form.changes.title'))
  await takeOverChanges(tx, deps, round.id)
  const heading = {preamble, cites, secret, delegationCited, resolutionId, resolutionCited}
  const problems = await draftOrders(tx, deps, round.id, heading, null)
  const now = (await ordersOfRound(tx.db, round.id)).filter(({id, state}) => state === 'draft' && !others.includes(id))
  return {orderIds: idsOf(now), href: problems.length > 0 || now.length === 0 ? roundPath(round.id) : null}
}


/**
 * The order events that can change the status of a round's lines. `proposed` is included, because an order whose
 * rejection was recorded in error can be submitted again.
 */
const endings = /\.(issued|cancelled|discarded|rejected|proposed)$/

export async function followOrders(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const orderIds = [...new Set(events.flatMap(({type, subjectId}) => (endings.test(type) ? subjectId : [])))]
  const news = events.flatMap(({type, subjectId}) => (/\.(issued|cancelled)$/.test(type) ? subjectId : []))
  for (const id of await roundsOfOrders(tx.db, orderIds)) await followRound(tx, id, news)
  await tx.flush()
}

/**
 * Updates a round and its lines to match its orders, which are issued and cancelled in the personnel module. The
 * payer's list becomes outdated when an order is issued or cancelled.
 */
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
    // A replaced result that comes back into force needs a new letter.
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
  // Somebody may have moved in while the orders waited for their signature.
  if (state === 'ordered' && round.state === 'settled') await planJob(tx.db, {kind: recheckJob, slot: recheckJob})
}
