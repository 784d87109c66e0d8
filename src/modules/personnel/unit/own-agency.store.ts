import type {Caller, Deps} from '#core'
import {isGroup} from './unit-kind.ts'

/**
 * The name of the agency where the caller works; null for the people of the provincial office. It is found by his own
 * file or, without one, by the units of his roles if they are all in one agency.
 */
export async function agencyOf({db}: Deps, {actor: {officialId, grants}}: Caller): Promise<string | null> {
  const unitIds = grants.flatMap(({scopeKind, scopeId}) => (scopeKind === 'unit' && scopeId ? [scopeId] : []))
  if (officialId === null && unitIds.length === 0) return null
  const units = db.selectFrom('unit').select(['name', 'kind', 'parentId'])
  const own = officialId === null ? unitIds : db.selectFrom('official').select('unitId').where('id', '=', officialId)
  const names = new Set<string | null>()
  for (let unit of await units.where('id', 'in', own).execute()) {
    while (isGroup(unit) && unit.parentId !== null)
      unit = await units.where('id', '=', unit.parentId).executeTakeFirstOrThrow()
    names.add(unit.kind === 'agency' || unit.kind === 'district-office' ? unit.name : null)
  }
  return names.size === 1 ? ([...names][0] ?? null) : null
}
