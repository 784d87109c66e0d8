// Determines which organisational units a role applies to. A role granted for a unit also applies to all units that
// report to that unit, directly or indirectly. Only the reporting line counts, not the parent unit in the organisation
// chart. Units merged into a covered unit are included, so that their unfinished work can be completed.

import {cachedQuery, type Reader} from '#core'

/**
 * Lists the units that a role over each of the `roots` covers. `union` ends the recursion if the hierarchy ever
 * contains a cycle.
 */
export const listUnitsInRoleScope = cachedQuery((db: Reader, {roots}: {roots: readonly string[]}) =>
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
