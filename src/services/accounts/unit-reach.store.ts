// A role for a unit includes all units that report to it, directly or indirectly, but not those that merely belong to
// it. If a unit was merged into another, whoever reaches the other one also reaches the old one, to finish what was
// begun there.

import {cachedQuery, type Reader} from '#core'

/** Lists the units that a role for each of the `roots` includes. `union` stops at a circle, should one ever be stored. */
export const unitsReached = cachedQuery((db: Reader, {roots}: {roots: readonly string[]}) =>
  db
    .withRecursive('reach(root, unitId)', (query) =>
      query
        .selectFrom('unit')
        .select(['unit.id as root', 'unit.id as unitId'])
        .where('unit.id', 'in', roots)
        .union(
          query
            .selectFrom('unit')
            .innerJoin('reach', 'reach.unitId', 'unit.reportsToId')
            .select(['reach.root', 'unit.id as unitId']),
        )
        .union(
          query
            .selectFrom('unitState')
            .innerJoin('reach', 'reach.unitId', 'unitState.mergedIntoId')
            .where('unitState.supersededAt', 'is', null)
            .select(['reach.root', 'unitState.unitId']),
        ),
    )
    .selectFrom('reach')
    .select(['root', 'unitId']),
)
