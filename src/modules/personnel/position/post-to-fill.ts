// Checks the numbered post of a posting for the forms of a personnel file, so that its error appears with the others.
import type {Reader, Tx} from '#core'
import type {Problem} from '#lib'
import {type Day, fullName} from '#thai'
import {loadExpectedHoldings} from '../order/expected-holdings.store.ts'
import {findRivalHolding} from './occupancy.ts'
import {loadVisibleOfficialNames} from './position.store.ts'
import {filterFrozenPositionIds, loadPositionCandidates, pickMatchingPosition} from './position-link.store.ts'
import type {PositionReference} from './position-link.ts'

type NewPosting = {named: PositionReference; officialId: string | null; since: Day | null}

type Context = Pick<Tx, 'ability' | 'today'> & {db: Reader}

export const validatePositionAvailable = async (context: Context, posting: NewPosting): Promise<Problem[]> =>
  (await createPositionAvailabilityCheck(context, [posting]))(posting)

/**
 * Returns the check that an official can be posted to a position number, for any of `postings`. A position that passes
 * counts as occupied for the postings that are checked later.
 * Errors are reported on `positionNumber`. An
 * occupied or frozen position is rejected even if the posting gives it a different title. An unknown number is
 * accepted, because the position register may be incomplete.
 */
export async function createPositionAvailabilityCheck({db, ability, today}: Context, postings: readonly NewPosting[]) {
  const references = postings.map(({named}) => named)
  const candidatesOf = await loadPositionCandidates(db, references)
  const findId = (named: PositionReference) => {
    const found = candidatesOf(named)
    return (pickMatchingPosition(found, named.positionTitle) ?? pickMatchingPosition(found, null))?.id
  }
  const ids = [...new Set(references.flatMap((named) => findId(named) ?? []))]
  const frozen = await filterFrozenPositionIds(db, ids)
  const holdings = await loadExpectedHoldings(db, ids)
  const holderIds = [...holdings.values()].flat().map(({officialId}) => officialId)
  const holders = await loadVisibleOfficialNames(db, ability, holderIds)
  const claimed = new Set<string>()
  return ({named, officialId, since}: NewPosting): Problem[] => {
    if (named.positionNumber === null) return []
    const id = findId(named)
    // No position matched. If exactly one has this number, it must have been abolished. If several do, it is unclear
    // which is meant, so report no error.
    if (id === undefined) return candidatesOf(named).own.length === 1 ? [problem('abolished')] : []
    if (frozen.has(id)) return [problem('frozen')]
    const other = findRivalHolding(holdings.get(id) ?? [], officialId ?? '', since, today)
    if (!other) {
      if (claimed.has(id)) return [problem('claimed')]
      claimed.add(id)
      return []
    }
    const order = other.promise?.number
    if (other.promise) return [order ? problem('promised', {order, day: other.from ?? ''}) : problem('heldBy')]
    const official = holders.get(other.officialId)
    return [official ? problem('heldByNamed', {name: fullName(official)}) : problem('heldBy')]
  }
}

const problem = (why: string, values?: Record<string, string>): Problem => ({
  field: 'positionNumber',
  message: {key: `position.problem.${why}`, ...(values ? {values} : {})},
})
