// A role for a unit includes all units that report to it, directly or indirectly, but not those that merely belong to
// it. If a unit was merged into another, whoever reaches the other one also reaches the old one, to finish what was
// begun there.

import {cachedQuery, provinceOfGrant, type Reader, type ResolveScope} from '#core'

/** `union` stops at a circle, should one ever be stored. */
const unitsReached = cachedQuery((db: Reader, {roots}: {roots: readonly string[]}) =>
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

const provincesOf = cachedQuery((db: Reader, {roots}: {roots: readonly string[]}) =>
  db.selectFrom('unit').select(['id', 'provinceId']).where('id', 'in', roots),
)

/** The units and the province of each grant. Takes two queries, however many grants there are. */
const unit: ResolveScope = async (db, grants) => {
  const roots = [...new Set(grants.flatMap((grant) => grant.scopeId ?? []))]
  if (roots.length === 0) return new Map()
  const [rows, provinces] = await Promise.all([unitsReached(db, {roots}), provincesOf(db, {roots})])
  const reached = Map.groupBy(rows, ({root}) => root)
  const provinceOf = new Map(provinces.map(({id, provinceId}) => [id, provinceId]))
  return new Map(
    grants.flatMap(({id, scopeId}): [string, string[]][] => [
      [id, (reached.get(scopeId ?? '') ?? []).map(({unitId}) => unitId)],
      [provinceOfGrant(id), [provinceOf.get(scopeId ?? '') ?? []].flat()],
    ]),
  )
}

export const scopes = {unit}
