// Checks whether the numbered post of a posting can be filled: it must not be abolished, frozen or occupied.
import {lockRow, type Tx, type Writer} from '#core'
import type {Problem} from '#lib'
import {type Day, fullName} from '#thai'
import {isPositionHeldOn, type PositionHoldingPeriod} from './occupancy.ts'
import {loadPositionHoldings, loadVisibleOfficialNames} from './position.store.ts'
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
  const post = await lockForUpdate(tx.db, id)
  if (post.frozen === 1) return [problem('frozen')]
  const holdings = (await loadPositionHoldings(tx.db, [id])).get(id) ?? []
  const others = holdings.filter(
    (each) => each.officialId !== officialId && conflictsWithPosting(each, since, tx.today),
  )
  const [other] = others
  if (!other) return []
  const official = (await loadVisibleOfficialNames(tx.db, tx.ability, [other.officialId])).get(other.officialId)
  return [official ? problem('heldByNamed', {name: fullName(official)}) : problem('heldBy')]
}

const problem = (why: string, values?: Record<string, string>): Problem => ({
  field: 'positionNumber',
  message: {key: `position.problem.${why}`, ...(values ? {values} : {})},
})

/**
 * Whether another official's time in a position overlaps a new posting to it, which starts on `since` and has no end
 * date. If `since` is unknown, only today's holder, or a newcomer who is yet to enter, counts as a conflict.
 */
const conflictsWithPosting = (each: PositionHoldingPeriod, since: Day | null, today: Day): boolean =>
  since === null && !each.isEntry ? isPositionHeldOn(each, today) : each.to === null || each.to > (since ?? today)

/** Locks the post, so that two people cannot fill it at the same time. */
const lockForUpdate = (db: Writer, id: string) =>
  lockRow(db, db.selectFrom('position').select(['id', 'frozen']).where('id', '=', id)).executeTakeFirstOrThrow()
