// Works out which units a user can access through a role that was granted over a unit.

import {cachedQuery, grantProvinceKey, type Reader, type ResolveScope} from '#core'
import {listUnitsInRoleScope} from '#services/accounts'

const provincesOf = cachedQuery((db: Reader, {roots}: {roots: readonly string[]}) =>
  db.selectFrom('unit').select(['id', 'provinceId']).where('id', 'in', roots),
)

/**
 * Finds the units that each role grant covers, and the province that they belong to. Uses two queries, however many
 * grants there are.
 */
const unit: ResolveScope = async (db, grants) => {
  const roots = [...new Set(grants.flatMap((grant) => grant.scopeId ?? []))]
  if (roots.length === 0) return new Map()
  const [rows, provinces] = await Promise.all([listUnitsInRoleScope(db, {roots}), provincesOf(db, {roots})])
  const reached = Map.groupBy(rows, ({root}) => root)
  const provinceOf = new Map(provinces.map(({id, provinceId}) => [id, provinceId]))
  return new Map(
    grants.flatMap(({id, scopeId}): [string, string[]][] => [
      [id, (reached.get(scopeId ?? '') ?? []).map(({unitId}) => unitId)],
      [grantProvinceKey(id), [provinceOf.get(scopeId ?? '') ?? []].flat()],
    ]),
  )
}

export const scopes = {unit}
