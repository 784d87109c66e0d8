// A transfer that is recorded late can bring an official into a salary round whose orders are already issued. The
// official is then added to the round, and receives the increase through an amending order.
import {type Caller, type Deps, type Reader, transact} from '#core'
import {pluckIds} from '#lib'
import {deleteSalaryLines} from '../line/line.store.ts'
import {loadOfficialFactsForRound} from '../line/read-records.ts'
import {findRoundChanges} from '../round/changes.ts'
import {addSalaryLines} from '../round/round.actions.ts'
import {salaryRoundEntity} from '../round/round.store.ts'
import type {SalaryRoundTable} from '../tables.ts'
import {listOfficialsMissingFromRound, listRoundsWithOrders, listSalaryLinesWithoutOrder} from './amendment.store.ts'
import {listOfficialsInScope, type SalaryRecheckScope} from './amendment.ts'

/**
 * Finds the officials who are missing from a salary round. Also finds those who were added because of a transfer that
 * has since been corrected or cancelled.
 */
async function findNewcomers(db: Reader, round: SalaryRoundTable, officialIds: string[] | null) {
  const candidates = await listOfficialsMissingFromRound(db, round, officialIds)
  const waiting = await listSalaryLinesWithoutOrder(db, round.id, officialIds)
  const ids = [...candidates, ...waiting.map(({officialId}) => officialId)]
  const people = ids.length > 0 ? (await loadOfficialFactsForRound(db, round, ids)).people : []
  const belonging = new Set(people.map(({officialId}) => officialId))
  return {
    missing: new Set(candidates.filter((id) => belonging.has(id))),
    mistaken: waiting.filter(({officialId}) => !belonging.has(officialId)),
  }
}

/**
 * Updates the salary rounds whose orders are already issued, to match the personnel register. It adds officials who are
 * missing from a round, and removes those added by mistake.
 */
export async function syncOfficialsInIssuedRounds(
  deps: Deps,
  caller: Caller,
  scope: SalaryRecheckScope,
): Promise<void> {
  for (const each of await listRoundsWithOrders(deps.db)) {
    if (each.state !== 'ordered') continue
    const officialIds = listOfficialsInScope(scope, each.id)
    const found = await findNewcomers(deps.db, each, officialIds)
    if (found.missing.size + found.mistaken.length === 0) continue
    await transact(deps, caller, async (tx) => {
      const round = await salaryRoundEntity.locked(tx, each.id, null)
      if (round.state !== 'ordered') return
      const {missing, mistaken} = await findNewcomers(tx.db, round, officialIds)
      // Read the records of all officials in the round, not only of the newcomers. A newcomer's budget pool may have to
      // be inferred from that of their colleagues.
      const added = (await findRoundChanges(deps, tx.db, round)).added.filter(({line}) => missing.has(line.officialId))
      await addSalaryLines(tx, round.id, added)
      await deleteSalaryLines(tx.db, pluckIds(mistaken))
      salaryRoundEntity.tell(tx, round, 'records-taken', {after: {count: added.length + mistaken.length}})
    })
  }
}
