// Defines the type of unit over which each role is usually held. The grant forms propose such a unit, and ask for
// confirmation before accepting another type.
import {type Reader, type Role, rowById} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import {grantableRoles} from './role-grant.ts'

/**
 * The roles that are normally granted only for the user's own agency, or a part of it, rather than for the whole
 * province.
 */
const agencyRoles: readonly Role[] = [
  'unit-head',
  'agency-hr-clerk',
  'auditee-contact',
  'centre-contact',
  'control-contact',
]

function getUsualScope(role: Role) {
  if (role === 'administrator') return null
  if (role === 'head-of-office') return 'provincial-office'
  return agencyRoles.includes(role) ? 'agency' : 'province'
}

/**
 * Returns, for each role, the `unitId` that the grant form prefills when the role is selected. A role with no suggested
 * unit gets an empty value. That clears the field, which could otherwise still hold the province from the previously
 * selected role.
 */
export async function proposeRoleScopes(db: Reader, officialId: string | null, today: Day) {
  const all = await db.selectFrom('unit').select(['id', 'kind', 'parentId', 'provinceId', 'closedOn']).execute()
  const units = all.filter(({closedOn}) => closedOn === null || closedOn > today)
  const official = officialId === null ? undefined : await rowById(db, 'official', officialId)
  let agency = units.find(({id}) => id === official?.unitId)
  while (agency && ['group', 'audit-unit'].includes(agency.kind)) {
    const parentId: string | null = agency.parentId
    agency = units.find(({id}) => id === parentId)
  }
  function onlyOfKind(wanted: string | null) {
    const found = units.filter(({kind, provinceId}) => kind === wanted && (!agency || provinceId === agency.provinceId))
    return found.length === 1 ? found[0] : undefined
  }
  const proposalFor = (role: Role) => {
    const usual = getUsualScope(role)
    if (usual !== 'agency') return onlyOfKind(usual)
    return agency?.kind === 'province' ? undefined : agency
  }
  return Object.fromEntries([
    ['', {unitId: ''}],
    ...grantableRoles.map((role) => [role, {unitId: proposalFor(role)?.id ?? ''}] as const),
  ])
}

/**
 * Warns if a role is granted for an unusual kind of unit, such as an agency role for the whole province. The warning
 * says what access the holder would lack or gain.
 */
export async function listUnusualScopeWarnings(db: Reader, role: Role, unitId: string | null): Promise<Message[]> {
  const usual = getUsualScope(role)
  const unit = usual && unitId ? await rowById(db, 'unit', unitId) : null
  if (!unit) return []
  const warning = (key: string) => [{key, values: {unit: unit.name}}]
  if (usual === 'agency') return unit.kind === 'province' ? warning('identity.grant.scope.tooWide') : []
  if (unit.kind === usual || unit.kind === 'province') return []
  if (usual === 'provincial-office') return warning('identity.grant.scope.notOffice')
  const opensNoPlan = (role === 'chief-auditor' || role === 'auditor') && unit.kind !== 'audit-unit'
  return warning(opensNoPlan ? 'identity.grant.scope.noAuditUnit' : 'identity.grant.scope.tooNarrow')
}
