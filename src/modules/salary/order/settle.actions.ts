// Turns a round into draft orders, and back. The orders are decided, issued and applied like any other.
import {type Deps, type Tx, translator} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import {directoryOn, discardIncrease, draftIncrease, type IncreaseOrder} from '#modules/personnel'
import {fullName} from '#thai'
import {lawOf} from '../law.ts'
import {allEditions, changeLines, linesOfRound, type NamedLine} from '../line/line.store.ts'
import {increaseOfLine, termsOf, totalsOf} from '../pool/pool.ts'
import {changesOf} from '../round/changes.ts'
import {openRound} from '../round/round.actions.ts'
import {ordersOfRound, poolsOf, rounds} from '../round/round.store.ts'
import {daysOf} from '../round/round.ts'
import type {SalaryLineTable} from '../tables.ts'
import {headOf, isIn, isOrderedHere, orderLineOf} from './order.ts'

const problem = (key: string, values = {}): Problem => ({
  field: '',
  message: {key: `salaryRound.problem.${key}`, values},
})

const mostNamed = 20

/** @throws Refusal invalid, naming those whose files would not take their line */
export async function draftOrder(tx: Tx, order: Omit<IncreaseOrder, 'issuer'>, people: readonly NamedLine[]) {
  const issuer = (await directoryOn(tx.db)).get(order.unitId)?.name ?? ''
  const {id, problems} = await draftIncrease(tx, {...order, issuer})
  const t = translator('th')
  const named = problems.slice(0, mostNamed).map(({officialId, problems: found}) => {
    const person = people.find((line) => line.officialId === officialId)
    const why = found.map(({key, values}) => t(key, values)).join(' ')
    return problem('file', {name: person ? fullName(person) : '', why})
  })
  if (named.length > 0) throw invalid(named)
  return id
}

/** @throws Refusal invalid with all that stands in the way */
export async function settleRound(tx: Tx, deps: Deps, id: string, cites: string): Promise<void> {
  const round = await openRound(tx, id)
  const law = await lawOf(deps, tx.db, round)
  const all = await linesOfRound(tx.db, id)
  const byPool = Map.groupBy(all, ({poolId}) => poolId)
  const pools = await poolsOf(tx.db, id)
  const rates = new Map(pools.map((pool) => [pool.id, termsOf(pool).rates]))
  const results = all
    .filter(isOrderedHere)
    .map((line) => ({line, increase: increaseOfLine(line, rates.get(line.poolId) ?? {}, law)}))
  const {count} = await changesOf(deps, tx.db, round)
  const {to} = daysOf(round)
  const problems = [
    ...(tx.today < to ? [problem('notOver', {day: to})] : []),
    ...(count > 0 ? [problem('changed', {count})] : []),
    ...pools.flatMap((pool) => {
      const {people, withoutRate, remainder} = totalsOf(byPool.get(pool.id) ?? [], termsOf(pool), law)
      return [
        ...(people.unanswered > 0 ? [problem('unanswered', {pool: pool.name, count: people.unanswered})] : []),
        ...(withoutRate > 0 ? [problem('withoutRate', {pool: pool.name, count: withoutRate})] : []),
        ...(remainder < 0 ? [problem('over', {pool: pool.name, over: -remainder})] : []),
      ]
    }),
    ...(results.some(({increase}) => increase.percent > law.most) ? [problem('overLimit')] : []),
    ...(round.screenedOn === null ? [problem('notScreened')] : []),
    ...(all.every(({verdict}) => verdict === 'elsewhere' || verdict === 'left') ? [problem('nobody')] : []),
  ]
  if (problems.length > 0) throw invalid(problems)
  const changes: [SalaryLineTable, Partial<SalaryLineTable>][] = []
  for (const purpose of ['increase', 'retiring', 'special'] as const) {
    const own = results.filter(isIn[purpose])
    if (own.length === 0) continue
    const lines = own.map((result) => orderLineOf(round, result))
    const orderId = await draftOrder(tx, {...headOf(round, purpose), cites, correctsOrderId: null, lines}, all)
    if (purpose !== 'special')
      for (const {line, increase} of own) changes.push([line, {...increase, orderId, state: 'drafted'}])
  }
  await changeLines(tx.db, changes)
  await rounds.change(tx, round, {state: 'settled'}, 'settled')
}

const unsettled = {
  state: 'open',
  percent: null,
  calculated: null,
  raised: null,
  specialPay: null,
  orderId: null,
  letterSentOn: null,
} as const

/** Its drafts are given up. An order that is with the governor, or stands, must be withdrawn or cancelled first. */
export async function reopenRound(tx: Tx, id: string, reason: string): Promise<void> {
  const round = await rounds.lockForUpdate(tx, id, 'edit', null)
  if (round.state === 'open') throw conflict('salaryRound.problem.open')
  for (const order of await ordersOfRound(tx.db, id)) await discardIncrease(tx, order.id, reason)
  await changeLines(
    tx.db,
    (await allEditions(tx.db, id)).map((line) => [line, line.edition === 1 ? unsettled : {state: 'dropped'}]),
  )
  const changes = {state: 'open', orderedOn: null, publishedOn: null, sentToPayerOn: null} as const
  await rounds.change(tx, round, changes, 'reopened', {reason})
}
