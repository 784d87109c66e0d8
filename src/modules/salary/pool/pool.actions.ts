import {type Deps, hasChangedFields, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {isOwnPersonnelFile} from '#modules/personnel'
import {loadSalaryLaw} from '../law.ts'
import {loadSalaryLineFigures, type SalaryLineFigures, salaryLines} from '../line/line.store.ts'
import {lockOpenSalaryRound} from '../round/round.actions.ts'
import {listRoundPools, salaryPools} from '../round/round.store.ts'
import {parseRoundGrades} from '../round/round.ts'
import {
  calculatePoolTotals,
  type PoolRatesAndReserve,
  type PoolTotals,
  parsePoolRatesAndReserve,
  proposeIncreaseRates,
  rateCellKey,
} from './pool.ts'

/**
 * An individual percentage that overrides the percentage for the official's rating. A null `ownPercent` removes the
 * override.
 */
export type IndividualPercentOverride = {id: string; ownPercent: number | null; remark: string | null}

export const applyIndividualPercentOverride = (
  all: readonly SalaryLineFigures[],
  own: IndividualPercentOverride | null,
): readonly SalaryLineFigures[] =>
  own ? all.map((line) => (line.id === own.id ? {...line, ownPercent: own.ownPercent} : line)) : all

/** @throws Refusal invalid if the pool's increases exceed its budget */
function assertWithinBudget({remainder, budget}: PoolTotals): void {
  if (remainder < 0) throw invalidField('', 'salaryPool.problem.over', {over: -remainder, budget})
}

const isInOrder = ({percent}: SalaryLineFigures) => percent !== null

type PoolRef = {roundId: string; id: string; version: number}

export async function setPoolRates(
  tx: Tx,
  deps: Deps,
  which: PoolRef,
  terms: PoolRatesAndReserve,
  own: IndividualPercentOverride | null,
) {
  const {roundId, id, version} = which
  const round = await lockOpenSalaryRound(tx, roundId)
  const pool = await salaryPools.locked(tx, id, version, {roundId})
  const all = await loadSalaryLineFigures(tx.db, 'poolId', id)
  const {rates} = parsePoolRatesAndReserve(pool)
  const isTouched = (line: SalaryLineFigures) =>
    line.id === own?.id || (line.verdict === 'eligible' && terms.rates[rateCellKey(line)] !== rates[rateCellKey(line)])
  if (all.some((line) => isInOrder(line) && isTouched(line))) throw conflict('salaryPool.problem.inOrder')
  assertWithinBudget(
    calculatePoolTotals(applyIndividualPercentOverride(all, own), terms, await loadSalaryLaw(deps, tx.db, round)),
  )
  const changes = {reservePercent: terms.reservePercent, rates: JSON.stringify(terms.rates)}
  await salaryPools.change(tx, pool, changes, 'rates-set', {unitId: round.unitId})
  if (!own) return
  const line = await salaryLines.lockForUpdate(tx, own.id, 'edit', null)
  if (await isOwnPersonnelFile(tx, line.officialId)) throw forbidden('salaryLine.problem.own')
  if (line.poolId !== id) throw conflict('refusal.changed')
  if (hasChangedFields(line, own)) await salaryLines.change(tx, line, {ownPercent: own.ownPercent, remark: own.remark})
}

/**
 * Proposes and saves percentages for all pools of a round. A pool whose percentages are complete and within budget is
 * skipped, unless `anew` is set.
 * @returns the number of pools changed
 */
export async function proposeRatesForAllPools(
  tx: Tx,
  deps: Deps,
  roundId: string,
  input: {reservePercent: number; anew: boolean},
) {
  const {reservePercent, anew} = input
  const round = await lockOpenSalaryRound(tx, roundId)
  const law = await loadSalaryLaw(deps, tx.db, round)
  const byPool = Map.groupBy(await loadSalaryLineFigures(tx.db, 'roundId', roundId), ({poolId}) => poolId)
  let count = 0
  for (const pool of await listRoundPools(tx.db, roundId)) {
    const own = byPool.get(pool.id) ?? []
    const {people, withoutRate, remainder} = calculatePoolTotals(own, parsePoolRatesAndReserve(pool), law)
    if (people.eligible === 0 || own.some(isInOrder) || (!anew && withoutRate === 0 && remainder >= 0)) continue
    const rates = JSON.stringify(
      proposeIncreaseRates({lines: own, reservePercent, grades: parseRoundGrades(round), law}),
    )
    await salaryPools.change(tx, pool, {reservePercent, rates}, 'rates-set', {unitId: round.unitId})
    count += 1
  }
  return count
}
