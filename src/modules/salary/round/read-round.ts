import {hash} from 'node:crypto'
import type {Deps, Reader} from '#core'
import {numberSources} from '#modules/compliance'
import {appraisalsEndingOn} from '#modules/performance'
import {flaggedLines} from '../amendment/amendment.store.ts'
import {hundredthsText} from '../increase.ts'
import {type Law, lawNumbersOf, lawOf} from '../law.ts'
import {awaitedOrders, figuresIn, lettersUnsent, questionsOf} from '../line/line.store.ts'
import {isGivenUp} from '../order/order.ts'
import {increaseOfLine, termsOf, totalsOf} from '../pool/pool.ts'
import {tableOn} from '../table/salary-table.store.ts'
import {type SalaryRoundTable, verdicts} from '../tables.ts'
import {ordersOfRound, poolsOf} from './round.store.ts'
import {daysOf} from './round.ts'

/** Lists a round's pools with their totals, omitting empty pools. */
export async function poolsWithTotals(db: Reader, roundId: string, law: Law) {
  const byPool = Map.groupBy(await figuresIn(db, 'roundId', roundId), ({poolId}) => poolId)
  return (await poolsOf(db, roundId)).flatMap((pool) => {
    const lines = byPool.get(pool.id)
    return lines ? {...pool, totals: totalsOf(lines, termsOf(pool), law)} : []
  })
}

export async function readRound(deps: Deps, round: SalaryRoundTable) {
  const {db} = deps
  const law = await lawOf(deps, db, round)
  const pools = await poolsWithTotals(db, round.id, law)
  const sum = (of: (totals: (typeof pools)[number]['totals']) => number) =>
    pools.reduce((all, {totals}) => all + of(totals), 0)
  const sourceOf = await numberSources(deps)
  const orders = await ordersOfRound(db, round.id)
  const awaited = await awaitedOrders(db, round.id)
  return {
    round,
    toAmend: (await flaggedLines(db).select('id').where('roundId', '=', round.id).execute()).length,
    law,
    pools,
    totals: {
      payroll: sum(({payroll}) => payroll),
      budget: sum(({budget}) => budget),
      reserve: sum(({reserve}) => reserve),
      used: sum(({used}) => used),
      remainder: sum(({remainder}) => remainder),
      withoutRate: sum(({withoutRate}) => withoutRate),
      isOver: pools.some(({totals}) => totals.remainder < 0),
      people: Object.fromEntries(verdicts.map((each) => [each, sum(({people}) => people[each])])) as Record<
        (typeof verdicts)[number],
        number
      >,
    },
    numbers: (['budget', 'most'] as const).map((name) => ({
      name,
      value: hundredthsText(law[name]),
      ...sourceOf(lawNumbersOf(round)[name]),
    })),
    questions: await questionsOf(db, round.id),
    isScreeningStale: await hasChangedSinceScreening(deps, round),
    hasOrders: orders.length > 0,
    orders: orders.filter((order) => !isGivenUp(order) || awaited.some(({orderId}) => orderId === order.id)),
    unsent: await lettersUnsent(db, round.id),
    table: await tableOn(db, round.unitId, round.effectiveOn),
    appraisal: (await appraisalsEndingOn(db, round.unitId, round.staffKind, daysOf(round).to)).main,
  }
}

export type RoundRead = Awaited<ReturnType<typeof readRound>>

/** Returns a hash of every official's increase and special pay, to detect changes after the screening. */
export async function figuresMark(deps: Deps, db: Reader, round: SalaryRoundTable): Promise<string> {
  const law = await lawOf(deps, db, round)
  const rates = new Map((await poolsOf(db, round.id)).map((pool) => [pool.id, termsOf(pool).rates]))
  const results = (await figuresIn(db, 'roundId', round.id)).map((line) => {
    const {raised, specialPay} = increaseOfLine(line, rates.get(line.poolId) ?? {}, law)
    return `${line.id} ${raised} ${specialPay}`
  })
  return hash('sha256', results.sort().join())
}

export const hasChangedSinceScreening = async (deps: Deps, round: SalaryRoundTable): Promise<boolean> =>
  round.state === 'open' &&
  round.screenedFigures !== null &&
  round.screenedFigures !== (await figuresMark(deps, deps.db, round))
