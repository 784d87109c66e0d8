// A pool's draft amendments are submitted together, so each draft states the budget figures that result from all of
// them.
import type {Deps, Reader, Recorded, Tx} from '#core'
import {idsOf} from '#lib'
import {type OrderTable, orderTerms, restateBudget} from '#modules/personnel'
import {lawOf} from '../law.ts'
import {figuresIn, linesInOrders} from '../line/line.store.ts'
import {termsOf, totalsOf} from '../pool/pool.ts'
import {ordersOfRound, poolsOf, rounds, roundsOfOrders} from '../round/round.store.ts'
import type {SalaryPoolTable} from '../tables.ts'

const isDraftAmendment = (order: OrderTable) => order.state === 'draft' && Boolean(orderTerms(order)?.arrearsUntil)

/** Returns the results of a pool as they will be once its draft amendments are issued. */
async function figuresAfterDrafts(db: Reader, {id, roundId}: SalaryPoolTable) {
  const drafts = (await ordersOfRound(db, roundId)).filter(isDraftAmendment)
  const editions = await linesInOrders(db, ['', ...idsOf(drafts)])
  const drafted = new Map(editions.map((line) => [line.officialId, line.id]))
  return (await figuresIn(db, 'poolId', id)).filter((line) => (drafted.get(line.officialId) ?? line.id) === line.id)
}

/** Updates the budget that draft amendments print, after another order of their round was drafted or ended. */
export const followBudgets = (deps: Deps) => async (tx: Tx, events: readonly Recorded[]) => {
  const changed = events.filter(({type}) => /\.(drafted|discarded|rejected|issued|cancelled)$/.test(type))
  for (const roundId of await roundsOfOrders(tx.db, [...new Set(changed.map(({subjectId}) => subjectId))])) {
    const drafts = (await ordersOfRound(tx.db, roundId)).filter(isDraftAmendment)
    if (drafts.length === 0) continue
    const law = await lawOf(deps, tx.db, await rounds.locked(tx, roundId, null))
    for (const pool of await poolsOf(tx.db, roundId)) {
      const own = drafts.filter((order) => orderTerms(order)?.poolId === pool.id)
      if (own.length === 0) continue
      const {budget, used} = totalsOf(await figuresAfterDrafts(tx.db, pool), termsOf(pool), law)
      const funding = own.map((order) => orderTerms(order)?.funding).findLast(Boolean) ?? null
      for (const {id} of own) await restateBudget(tx, id, {budget, used, funding})
    }
  }
  await tx.flush()
}
