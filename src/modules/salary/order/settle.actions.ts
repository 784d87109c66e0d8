// Turns a round into draft orders, and back. The orders are decided, issued and applied like any other.
import {type Deps, type Tx, translator} from '#core'
import {conflict, idsOf, invalid, type Problem} from '#lib'
import {discardIncrease, type OrderTable, orderTerms} from '#modules/personnel'
import {lawOf} from '../law.ts'
import {allEditions, changeLines, linesOfRound} from '../line/line.store.ts'
import {increaseOfLine, termsOf, totalsOf} from '../pool/pool.ts'
import {changesOf} from '../round/changes.ts'
import {openRound, takeOverChanges} from '../round/round.actions.ts'
import {ordersOfRound, poolsOf, rounds} from '../round/round.store.ts'
import {daysOf, roundPath} from '../round/round.ts'
import {figuresMark} from '../round/screened-figures.ts'
import type {SalaryLineTable, SalaryRoundTable} from '../tables.ts'
import {type Heading, orderDrafter} from './draft.actions.ts'
import {isGivenUp, isOrderedHere, screeningText} from './order.ts'
import {withPay} from './rework.ts'

const t = translator('th')

const problem = (key: string, values = {}): Problem => ({
  field: '',
  message: {key: `salaryRound.problem.${key}`, values},
})

/** The results that are in no order yet, pool by pool, and all that stands in their way. */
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
    // whoever joins a pool that is ordered has a claim to its percentages, though its money is spent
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

/** Those who are not raised stand in the annex too, with the reason. @returns what stands in the way; then nothing is written */
async function draftOrders(tx: Tx, deps: Deps, id: string, heading: Heading, funding: string | null) {
  const round = await openRound(tx, id)
  const {pools, problems} = await readOpen(tx, deps, round, funding)
  if (problems.length > 0) return problems
  const isAsScreened = [null, await figuresMark(deps, tx.db, round)].includes(round.screenedFigures)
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
  await rounds.change(tx, round, {state: round.orderedOn ? 'ordered' : 'settled'}, 'settled')
  return []
}

/** @throws Refusal invalid with all that stands in the way */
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

/** Gives up these orders and those that rest on them, and opens the round for their people. @returns how many those are */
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

/** For the people of its drafts, of orders that were given up, and those who are not in it yet. The other orders stay. */
export async function reopenRound(tx: Tx, deps: Deps, id: string, reason: string): Promise<void> {
  const round = await rounds.lockForUpdate(tx, id, 'edit', null)
  if (round.state === 'open') throw conflict('salaryRound.problem.open')
  const loose = (await ordersOfRound(tx.db, id)).filter(
    (order) => order.kind === 'salary' && !order.correctsOrderId && (order.state === 'draft' || isGivenUp(order)),
  )
  if ((await release(tx, round, loose, reason)) === 0 && (await changesOf(deps, tx.db, round)).added.length === 0)
    throw conflict('order.problem.increaseUnderWay')
}

/** Where the records raise a question or pass the budget, the round stays open for HR to decide. */
export async function redraftOrders(tx: Tx, deps: Deps, drafts: readonly OrderTable[], outdated: OrderTable[]) {
  const {salaryRoundId, cites, secret, delegationCited, resolutionId, resolutionCited} = outdated[0] as OrderTable
  const round = await rounds.lockForUpdate(tx, salaryRoundId ?? '', 'edit', null)
  const others = idsOf(await ordersOfRound(tx.db, round.id)).filter((id) => !idsOf(drafts).includes(id))
  await release(tx, round, outdated, t('salaryRound.form.changes.title'))
  await takeOverChanges(tx, deps, round.id)
  const heading = {cites, secret, delegationCited, resolutionId, resolutionCited}
  const problems = await draftOrders(tx, deps, round.id, heading, null)
  const now = (await ordersOfRound(tx.db, round.id)).filter(({id, state}) => state === 'draft' && !others.includes(id))
  return {orderIds: idsOf(now), href: problems.length > 0 || now.length === 0 ? roundPath(round.id) : null}
}
