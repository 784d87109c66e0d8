import {hash} from 'node:crypto'
import type {Deps, Reader} from '#core'
import {createParameterSourceLookup} from '#modules/compliance'
import {loadAppraisalRoundsEndingOn} from '#modules/performance'
import {selectLinesToAmend} from '../amendment/amendment.store.ts'
import {formatHundredthsAsDecimal} from '../increase.ts'
import {loadSalaryLaw, type SalaryLaw, salaryRuleParameters} from '../law.ts'
import {
  countUndecidedEligibilityByReason,
  countUnsentLetters,
  listPendingSalaryOrderIds,
  loadSalaryLineFigures,
} from '../line/line.store.ts'
import {isOrderAbandoned} from '../order/order.ts'
import {calculatePoolTotals, getSalaryLineIncrease, parsePoolRatesAndReserve} from '../pool/pool.ts'
import {findSalaryTableOn} from '../table/salary-table.store.ts'
import {eligibilityVerdicts, type SalaryRoundTable} from '../tables.ts'
import {listRoundPools, ordersOfRound} from './round.store.ts'
import {salaryRoundDates} from './round.ts'

/** Lists a round's pools with their totals, omitting empty pools. */
export async function listSalaryPoolsWithTotals(db: Reader, roundId: string, law: SalaryLaw) {
  const byPool = Map.groupBy(await loadSalaryLineFigures(db, 'roundId', roundId), ({poolId}) => poolId)
  return (await listRoundPools(db, roundId)).flatMap((pool) => {
    const lines = byPool.get(pool.id)
    return lines ? {...pool, totals: calculatePoolTotals(lines, parsePoolRatesAndReserve(pool), law)} : []
  })
}

export async function readSalaryRound(deps: Deps, round: SalaryRoundTable) {
  const {db} = deps
  const law = await loadSalaryLaw(deps, db, round)
  const pools = await listSalaryPoolsWithTotals(db, round.id, law)
  const sum = (of: (totals: (typeof pools)[number]['totals']) => number) =>
    pools.reduce((all, {totals}) => all + of(totals), 0)
  const sourceOf = await createParameterSourceLookup(deps)
  const orders = await ordersOfRound(db, round.id)
  const awaited = await listPendingSalaryOrderIds(db, round.id)
  return {
    round,
    toAmend: (await selectLinesToAmend(db).select('id').where('roundId', '=', round.id).execute()).length,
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
      people: Object.fromEntries(eligibilityVerdicts.map((each) => [each, sum(({people}) => people[each])])) as Record<
        (typeof eligibilityVerdicts)[number],
        number
      >,
    },
    numbers: (['budget', 'most'] as const).map((name) => ({
      name,
      value: formatHundredthsAsDecimal(law[name]),
      ...sourceOf(salaryRuleParameters(round)[name]),
    })),
    questions: await countUndecidedEligibilityByReason(db, round.id),
    isScreeningStale: await hasChangedSinceScreening(deps, round),
    hasOrders: orders.length > 0,
    orders: orders.filter((order) => !isOrderAbandoned(order) || awaited.some(({orderId}) => orderId === order.id)),
    unsent: await countUnsentLetters(db, round.id),
    table: await findSalaryTableOn(db, round.unitId, round.effectiveOn),
    appraisal: (await loadAppraisalRoundsEndingOn(db, round.unitId, round.staffKind, salaryRoundDates(round).to)).main,
  }
}

export type SalaryRoundDetails = Awaited<ReturnType<typeof readSalaryRound>>

/** Returns a hash of every official's increase and special pay, to detect changes after the screening. */
export async function hashRoundFigures(deps: Deps, db: Reader, round: SalaryRoundTable): Promise<string> {
  const law = await loadSalaryLaw(deps, db, round)
  const rates = new Map(
    (await listRoundPools(db, round.id)).map((pool) => [pool.id, parsePoolRatesAndReserve(pool).rates]),
  )
  const results = (await loadSalaryLineFigures(db, 'roundId', round.id)).map((line) => {
    const {raised, specialPay} = getSalaryLineIncrease(line, rates.get(line.poolId) ?? {}, law)
    return `${line.id} ${raised} ${specialPay}`
  })
  return hash('sha256', results.sort().join())
}

export const hasChangedSinceScreening = async (deps: Deps, round: SalaryRoundTable): Promise<boolean> =>
  round.state === 'open' &&
  round.screenedFigures !== null &&
  round.screenedFigures !== (await hashRoundFigures(deps, deps.db, round))
