// A pool's draft amendments are submitted together, so each draft states the budget figures that result from all of
// them.
import type {Deps, Reader, RecordedEvent, Tx} from '#core'
import {pluckIds} from '#lib'
import {type OrderTable, parseSalaryIncreaseTerms, updateDraftOrderBudget} from '#modules/personnel'
import {loadSalaryLaw} from '../law.ts'
import {listSalaryLinesInOrders, loadSalaryLineFigures} from '../line/line.store.ts'
import {calculatePoolTotals, parsePoolRatesAndReserve} from '../pool/pool.ts'
import {findSalaryRoundsOfOrders, listRoundPools, ordersOfRound, salaryRoundEntity} from '../round/round.store.ts'
import type {SalaryPoolTable} from '../tables.ts'

const isDraftAmendment = (order: OrderTable) =>
  order.state === 'draft' && Boolean(parseSalaryIncreaseTerms(order)?.arrearsUntil)

/** Returns the salary increases of a budget pool as they will be once its draft amendment orders are issued. */
async function figuresAfterDrafts(db: Reader, {id, roundId}: SalaryPoolTable) {
  const drafts = (await ordersOfRound(db, roundId)).filter(isDraftAmendment)
  const editions = await listSalaryLinesInOrders(db, ['', ...pluckIds(drafts)])
  const drafted = new Map(editions.map((line) => [line.officialId, line.id]))
  return (await loadSalaryLineFigures(db, 'poolId', id)).filter(
    (line) => (drafted.get(line.officialId) ?? line.id) === line.id,
  )
}

/**
 * Creates the event listener that keeps the budget figures in draft salary amendments up to date. It recalculates them
 * when an order of the same round is drafted, discarded, rejected, issued or cancelled.
 */
export const syncAmendmentBudgets = (deps: Deps) => async (tx: Tx, events: readonly RecordedEvent[]) => {
  const changed = events.filter(({type}) => /\.(drafted|discarded|rejected|issued|cancelled)$/.test(type))
  for (const roundId of await findSalaryRoundsOfOrders(tx.db, [...new Set(changed.map(({subjectId}) => subjectId))])) {
    const drafts = (await ordersOfRound(tx.db, roundId)).filter(isDraftAmendment)
    if (drafts.length === 0) continue
    const law = await loadSalaryLaw(deps, tx.db, await salaryRoundEntity.locked(tx, roundId, null))
    for (const pool of await listRoundPools(tx.db, roundId)) {
      const own = drafts.filter((order) => parseSalaryIncreaseTerms(order)?.poolId === pool.id)
      if (own.length === 0) continue
      const {budget, used} = calculatePoolTotals(
        await figuresAfterDrafts(tx.db, pool),
        parsePoolRatesAndReserve(pool),
        law,
      )
      const funding = own.map((order) => parseSalaryIncreaseTerms(order)?.funding).findLast(Boolean) ?? null
      for (const {id} of own) await updateDraftOrderBudget(tx, id, {budget, used, funding})
    }
  }
  await tx.flush()
}
