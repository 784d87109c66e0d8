// Creates draft personnel orders from a salary round's results, and undoes that step. The orders are then approved,
// issued and applied like any other personnel order.
import {type Deps, type RecordedEvent, type Tx, translator} from '#core'
import {conflict, invalid, type Message, type Problem, pluckIds} from '#lib'
import {discardSalaryIncreaseOrder, type OrderTable, parseSalaryIncreaseTerms} from '#modules/personnel'
import {scheduleJob} from '#services/jobs'
import {loadSalaryLaw} from '../law.ts'
import {linesOfRound, listSalaryLineVersionsInRound, updateSalaryLines} from '../line/line.store.ts'
import {calculatePoolTotals, getSalaryLineIncrease, parsePoolRatesAndReserve} from '../pool/pool.ts'
import {findRoundChanges} from '../round/changes.ts'
import {hashRoundFigures} from '../round/read-round.ts'
import {lockOpenSalaryRound, refreshLinesFromRecords} from '../round/round.actions.ts'
import {findSalaryRoundsOfOrders, listRoundPools, ordersOfRound, salaryRoundEntity} from '../round/round.store.ts'
import {recheckOfEverybody, roundPath, salaryRoundDates} from '../round/round.ts'
import type {LineState, SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {createSalaryOrderDrafter, type SalaryOrderHeading} from './draft.actions.ts'
import {
  belongsInProvincialSalaryOrder,
  formatSalaryScreeningOpinion,
  isOrderAbandoned,
  isSalaryOrderIssued,
} from './order.ts'
import {listOrderUpdatesForPayroll, type OrderUpdateForPayroll} from './payer-updates.ts'
import {addSalaryTimelines} from './recalculate.ts'

const t = translator('th')

const problem = (key: string, values = {}): Problem => ({
  field: '',
  message: {key: `salaryRound.problem.${key}`, values},
})

/**
 * Calculates the salary increases that are not yet in an order, grouped by budget pool. Also lists the problems that
 * prevent drafting the orders for them.
 */
async function readOpenResults(tx: Tx, deps: Deps, round: SalaryRoundTable, funding: string | null) {
  const law = await loadSalaryLaw(deps, tx.db, round)
  const all = await linesOfRound(tx.db, round.id)
  const byPool = Map.groupBy(all, ({poolId}) => poolId)
  const pools = (await listRoundPools(tx.db, round.id)).map((pool) => {
    const own = byPool.get(pool.id) ?? []
    const terms = parsePoolRatesAndReserve(pool)
    const results = own
      .filter((line) => line.state === 'open' && belongsInProvincialSalaryOrder(line))
      .map((line) => ({line, increase: getSalaryLineIncrease(line, terms.rates, law)}))
    // A budget pool's increase percentages are fixed once any of its increases has been ordered. An official who joins
    // the pool later is entitled to the same percentages, even if the budget is spent.
    const isFixed = own.some(({state}) => state === 'ordered')
    return {pool, results, isFixed, ...calculatePoolTotals(own, terms, law)}
  })
  const {count} = await findRoundChanges(deps, tx.db, round)
  const {to} = salaryRoundDates(round)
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
async function draftOrders(
  tx: Tx,
  deps: Deps,
  id: string,
  heading: SalaryOrderHeading,
  funding: string | null,
  confirmed?: Message[],
) {
  const round = await lockOpenSalaryRound(tx, id)
  const {pools, problems} = await readOpenResults(tx, deps, round, funding)
  if (problems.length > 0) return problems
  const figures = await hashRoundFigures(deps, tx.db, round)
  const screenedFigures = round.screenedFigures ?? figures
  const isAsScreened = screenedFigures === figures
  const screening = `${formatSalaryScreeningOpinion(round)}${isAsScreened ? '' : ` ${t('salaryRound.changedSinceScreening')}`}`
  const draft = await createSalaryOrderDrafter(tx, round)
  const changes: [SalaryLineTable, Partial<SalaryLineTable>][] = []
  for (const {pool, budget, used, results: own} of pools) {
    const terms = {budget, used, screening, funding, confirmed, arrearsUntil: null, waitsFor: []}
    const common = {pool, heading, terms, correctsOrderId: null}
    const all = await addSalaryTimelines(tx.db, round, own)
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
  await updateSalaryLines(tx.db, changes)
  await salaryRoundEntity.change(
    tx,
    round,
    {state: round.orderedOn ? 'ordered' : 'settled', screenedFigures},
    'settled',
  )
  return []
}

/**
 * Drafts the orders for those salary increases in a round that are not in an order yet.
 * @param confirmed the questions about the round that the person confirms with this form
 * @throws Refusal invalid with every problem that prevents drafting
 */
export async function draftSalaryRoundOrders(
  tx: Tx,
  deps: Deps,
  id: string,
  cites: string,
  funding: string | null = null,
  confirmed: Message[] = [],
) {
  const problems = await draftOrders(tx, deps, id, {cites}, funding, confirmed)
  if (problems.length > 0) throw invalid(problems)
}

const reopenedLineColumns = {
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
 * Discards these salary increase orders and any orders that depend on them. The officials' salary lines in those orders
 * lose their calculated increases and become open again.
 * @returns the number of reopened lines
 */
async function discardOrdersAndReopen(tx: Tx, round: SalaryRoundTable, orders: readonly OrderTable[], reason: string) {
  const ids = new Set(pluckIds(orders))
  const all = await listSalaryLineVersionsInRound(tx.db, round.id)
  const freed = all.filter(
    ({edition, state, orderId}) => edition === 1 && state === 'drafted' && ids.has(orderId ?? ''),
  )
  for (const order of await ordersOfRound(tx.db, round.id)) {
    const restsOn = [order.id, order.correctsOrderId, ...(parseSalaryIncreaseTerms(order)?.waitsFor ?? [])]
    const isForAll = order.kind === 'special-pay' && !order.terms && freed.some(({specialPay}) => specialPay)
    if (!isForAll && !restsOn.some((id) => ids.has(id ?? ''))) continue
    ids.add(order.id)
    await discardSalaryIncreaseOrder(tx, order.id, reason)
  }
  await updateSalaryLines(
    tx.db,
    freed.map((line) => [line, reopenedLineColumns]),
  )
  await salaryRoundEntity.change(tx, round, {state: 'open', publishedOn: null}, 'reopened', {reason})
  return freed.length
}

/**
 * Reopens a salary round for editing. This affects the officials whose order is still a draft or was abandoned, and
 * those not yet in the round. All other orders stay as they are.
 */
export async function reopenRound(tx: Tx, deps: Deps, id: string, reason: string): Promise<void> {
  const round = await salaryRoundEntity.lockForUpdate(tx, id, 'edit', null)
  if (round.state === 'open') throw conflict('salaryRound.problem.open')
  const loose = (await ordersOfRound(tx.db, id)).filter(
    (order) =>
      order.kind === 'salary' && !order.correctsOrderId && (order.state === 'draft' || isOrderAbandoned(order)),
  )
  if (
    (await discardOrdersAndReopen(tx, round, loose, reason)) === 0 &&
    (await findRoundChanges(deps, tx.db, round)).added.length === 0
  )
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
  const round = await salaryRoundEntity.lockForUpdate(tx, salaryRoundId ?? '', 'edit', null)
  const others = pluckIds(await ordersOfRound(tx.db, round.id)).filter((id) => !pluckIds(drafts).includes(id))
  await discardOrdersAndReopen(tx, round, outdated, t('salaryRound.form.changes.title'))
  await refreshLinesFromRecords(tx, deps, round.id)
  const heading = {preamble, cites, secret, delegationCited, resolutionId, resolutionCited}
  const problems = await draftOrders(tx, deps, round.id, heading, null)
  const now = (await ordersOfRound(tx.db, round.id)).filter(({id, state}) => state === 'draft' && !others.includes(id))
  return {orderIds: pluckIds(now), href: problems.length > 0 || now.length === 0 ? roundPath(round.id) : null}
}

/**
 * The order events that can change the status of a round's lines. `proposed` is included, because an order whose
 * rejection was recorded in error can be submitted again.
 */
const statusEventPattern = /\.(issued|cancelled|discarded|rejected|proposed)$/

export async function syncRoundsWithOrders(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const orderIds = [...new Set(events.flatMap(({type, subjectId}) => (statusEventPattern.test(type) ? subjectId : [])))]
  const changedOrderIds = events.flatMap(({type, subjectId}) => (/\.(issued|cancelled)$/.test(type) ? subjectId : []))
  for (const id of await findSalaryRoundsOfOrders(tx.db, orderIds)) await syncRound(tx, id, changedOrderIds)
  await tx.flush()
}

/**
 * Updates the status of a salary round and its lines after the personnel module has changed the round's orders. If an
 * order was issued or cancelled, the list for the paying office becomes outdated.
 */
async function syncRound(tx: Tx, id: string, changedOrderIds: string[]): Promise<void> {
  const isListChanged = changedOrderIds.length > 0
  const round = await salaryRoundEntity.locked(tx, id, null)
  if (!round.orderedOn && !isListChanged) return
  const orders = new Map((await ordersOfRound(tx.db, id)).map((order) => [order.id, order]))
  const all = await listSalaryLineVersionsInRound(tx.db, id)
  const orderOf = ({orderId}: SalaryLineTable) => orders.get(orderId ?? '') ?? {state: 'none'}
  const issuedEditions = new Map(
    all.filter((line) => isSalaryOrderIssued(orderOf(line))).map((line) => [line.officialId, line.edition]),
  )

  function stateOf(line: SalaryLineTable): LineState {
    if (line.edition > 1 && isOrderAbandoned(orderOf(line))) return 'dropped'
    const edition = issuedEditions.get(line.officialId) ?? 0
    if (line.edition <= edition) return line.edition === edition ? 'ordered' : 'replaced'
    return line.orderId === null ? 'open' : 'drafted'
  }

  const changed = all.filter((line) => line.state !== stateOf(line))
  await updateSalaryLines(
    tx.db,
    // If a salary result was replaced and now applies again, its notification letter must be sent again. Clear the date
    // on which it was sent.
    changed.map((line) => [
      line,
      {state: stateOf(line), letterSentOn: line.state === 'replaced' ? null : line.letterSentOn},
    ]),
  )
  const [orderedOn = null] = [...orders.values()]
    .flatMap((order) => (isSalaryOrderIssued(order) && order.orderedOn) || [])
    .sort()
  const sentToPayerOn = isListChanged ? null : round.sentToPayerOn
  const isNew = ({order, paper}: OrderUpdateForPayroll) =>
    changedOrderIds.includes(order.id) && (paper !== order || isSalaryOrderIssued(order))
  const sent = (await listOrderUpdatesForPayroll(tx.db, [...orders.values()])).flatMap((each) =>
    isNew(each) ? [] : each.paper.id,
  )
  const sentOrders = isListChanged && round.sentToPayerOn ? JSON.stringify(sent) : (round.sentOrders ?? null)
  const state = round.state === 'open' ? 'open' : orderedOn === null ? 'settled' : 'ordered'
  if (changed.length > 0 || isListChanged || orderedOn !== round.orderedOn)
    await salaryRoundEntity.change(tx, round, {orderedOn, sentToPayerOn, sentOrders, state}, 'followed')
  // Recheck the salary round once its first order is issued. An official may have transferred into the province while
  // the orders were waiting to be signed.
  if (state === 'ordered' && round.state === 'settled') await scheduleJob(tx.db, recheckOfEverybody)
}
