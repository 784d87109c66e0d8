// The units that an audit of an agency concerns: the agency, the units that belong or report to it, and those merged
// into any of them.
import type {Day} from '#thai'

/**
 * A unit's position in the hierarchy, valid from `validFrom` (null if the start is unknown) until the unit's next row.
 */
export type UnitState = {
  unitId: string
  parentId: string | null
  reportsToId: string | null
  mergedIntoId: string | null
  validFrom: Day | null
}

/**
 * The units that an audit of the agencies concerns at any time between two days. The audit unit itself is never one of
 * them.
 */
export function findUnitsCoveredByAudit(
  {units: states, agencyIds = []}: {units: readonly UnitState[]; agencyIds?: readonly string[]},
  {agencyId, unitId}: {agencyId: string; unitId: string},
  since: Day,
  until: Day,
): ReadonlySet<string> {
  const under = new Map<string, string[]>()
  for (const [unit, rows] of Map.groupBy(states, (state) => state.unitId)) {
    if (unit === unitId) continue
    for (const above of listParentUnitIds(rows, since, until)) under.set(above, [...(under.get(above) ?? []), unit])
  }
  const concerned = new Set([agencyId, ...agencyIds])
  // The loop also visits the units that it adds, so it collects all descendants.
  for (const each of concerned) for (const unit of under.get(each) ?? []) concerned.add(unit)
  return concerned
}

/**
 * Lists a unit's parents between `since` and `until`, given the unit's history rows. A parent is a unit that it
 * belonged to, reported to or was merged into. Mergers before `since` count too, because the merged unit's past work
 * now belongs to its successor.
 */
function listParentUnitIds(rows: readonly UnitState[], since: Day, until: Day): string[] {
  const own = [...rows].sort((a, b) => ((a.validFrom ?? '') < (b.validFrom ?? '') ? -1 : 1))
  return own.flatMap(({parentId, reportsToId, mergedIntoId, validFrom}, at) => {
    if (validFrom !== null && validFrom > until) return []
    const next = own[at + 1]?.validFrom ?? null
    const parentsInPeriod = next === null || next > since ? [parentId, reportsToId] : []
    return [...parentsInPeriod, mergedIntoId].filter((each) => each !== null)
  })
}
