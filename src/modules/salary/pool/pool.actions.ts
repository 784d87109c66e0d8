import {type Deps, differs, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {isOwnFile} from '#modules/personnel'
import {lawOf} from '../law.ts'
import {figuresIn, type LineFigures, lines} from '../line/line.store.ts'
import {openRound} from '../round/round.actions.ts'
import {pools, poolsOf} from '../round/round.store.ts'
import {gradesOf} from '../round/round.ts'
import {cellOf, proposeRates, type Terms, type Totals, termsOf, totalsOf} from './pool.ts'

/**
 * An individual percentage that overrides the percentage for the official's rating. A null `ownPercent` removes the
 * override.
 */
export type OwnPercent = {id: string; ownPercent: number | null; remark: string | null}

export const withOwn = (all: readonly LineFigures[], own: OwnPercent | null): readonly LineFigures[] =>
  own ? all.map((line) => (line.id === own.id ? {...line, ownPercent: own.ownPercent} : line)) : all

/** @throws Refusal invalid if the pool's increases exceed its budget */
function assertWithinBudget({remainder, budget}: Totals): void {
  if (remainder < 0) throw invalidField('', 'salaryPool.problem.over', {over: -remainder, budget})
}

const isInOrder = ({percent}: LineFigures) => percent !== null

type Which = {roundId: string; id: string; version: number}

export async function setRates(tx: Tx, deps: Deps, which: Which, terms: Terms, own: OwnPercent | null) {
  const {roundId, id, version} = which
  const round = await openRound(tx, roundId)
  const pool = await pools.locked(tx, id, version, {roundId})
  const all = await figuresIn(tx.db, 'poolId', id)
  const {rates} = termsOf(pool)
  const isTouched = (line: LineFigures) =>
    line.id === own?.id || (line.verdict === 'eligible' && terms.rates[cellOf(line)] !== rates[cellOf(line)])
  if (all.some((line) => isInOrder(line) && isTouched(line))) throw conflict('salaryPool.problem.inOrder')
  assertWithinBudget(totalsOf(withOwn(all, own), terms, await lawOf(deps, tx.db, round)))
  const changes = {reservePercent: terms.reservePercent, rates: JSON.stringify(terms.rates)}
  await pools.change(tx, pool, changes, 'rates-set', {unitId: round.unitId})
  if (!own) return
  const line = await lines.lockForUpdate(tx, own.id, 'edit', null)
  if (await isOwnFile(tx, line.officialId)) throw forbidden('salaryLine.problem.own')
  if (line.poolId !== id) throw conflict('refusal.changed')
  if (differs(line, own)) await lines.change(tx, line, {ownPercent: own.ownPercent, remark: own.remark})
}

/**
 * Proposes and saves percentages for all pools of a round. A pool whose percentages are complete and within budget is
 * skipped, unless `anew` is set.
 * @returns the number of pools changed
 */
export async function proposeForAll(
  tx: Tx,
  deps: Deps,
  roundId: string,
  input: {reservePercent: number; anew: boolean},
) {
  const {reservePercent, anew} = input
  const round = await openRound(tx, roundId)
  const law = await lawOf(deps, tx.db, round)
  const byPool = Map.groupBy(await figuresIn(tx.db, 'roundId', roundId), ({poolId}) => poolId)
  let count = 0
  for (const pool of await poolsOf(tx.db, roundId)) {
    const own = byPool.get(pool.id) ?? []
    const {people, withoutRate, remainder} = totalsOf(own, termsOf(pool), law)
    if (people.eligible === 0 || own.some(isInOrder) || (!anew && withoutRate === 0 && remainder >= 0)) continue
    const rates = JSON.stringify(proposeRates({lines: own, reservePercent, grades: gradesOf(round), law}))
    await pools.change(tx, pool, {reservePercent, rates}, 'rates-set', {unitId: round.unitId})
    count += 1
  }
  return count
}
