// Checks the numbered post of a posting for the forms of a personnel file, so that its error appears with the others.
import {rowById, type Tx} from '#core'
import type {Problem} from '#lib'
import {type Day, fullName} from '#thai'
import {loadExpectedHoldings} from '../order/expected-holdings.store.ts'
import {findRivalHolding} from './occupancy.ts'
import {loadVisibleOfficialNames} from './position.store.ts'
import {loadPositionCandidates, pickMatchingPosition} from './position-link.store.ts'
import type {PositionReference} from './position-link.ts'

type NewPosting = {named: PositionReference; officialId: string | null; since: Day | null}

/**
 * Checks that an official can be posted to the given position number. Errors are reported on `positionNumber`. An
 * occupied or frozen position is rejected even if the posting gives it a different title. An unknown number is
 * accepted, because the position register may be incomplete.
 */
export async function validatePositionAvailable(tx: Tx, {named, officialId, since}: NewPosting): Promise<Problem[]> {
  if (named.positionNumber === null) return []
  const found = (await loadPositionCandidates(tx.db, [named]))(named)
  const id = (pickMatchingPosition(found, named.positionTitle) ?? pickMatchingPosition(found, null))?.id
  // No position matched. If exactly one has this number, it must have been abolished. If several do, it is unclear
  // which is meant, so report no error.
  if (id === undefined) return found.own.length === 1 ? [problem('abolished')] : []
  if ((await rowById(tx.db, 'position', id))?.frozen === 1) return [problem('frozen')]
  const holdings = (await loadExpectedHoldings(tx.db, [id])).get(id) ?? []
  const other = findRivalHolding(holdings, officialId ?? '', since, tx.today)
  if (!other) return []
  const order = other.promise?.number
  if (other.promise) return [order ? problem('promised', {order, day: other.from ?? ''}) : problem('heldBy')]
  const official = (await loadVisibleOfficialNames(tx.db, tx.ability, [other.officialId])).get(other.officialId)
  return [official ? problem('heldByNamed', {name: fullName(official)}) : problem('heldBy')]
}

const problem = (why: string, values?: Record<string, string>): Problem => ({
  field: 'positionNumber',
  message: {key: `position.problem.${why}`, ...(values ? {values} : {})},
})
