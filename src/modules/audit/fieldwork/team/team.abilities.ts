import type {DefineAbilities} from '#core'

/**
 * An auditor declares his own impairments and records which of his relatives work where. The chief auditor sees both,
 * and records the relatives of all. The governor sees what was declared or disclosed, but never the relatives. The
 * chief auditor discloses his own impairments to the governor, and can ask a peer from outside to review an engagement
 * of his unit.
 */
export const teamAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.kind !== 'account') return
  if (has('governor')) allow('read', 'Impairment', {unitId: {$in: units('governor')}})
  if (actor.officialId !== null && has('chief-auditor', 'auditor')) {
    const own = {officialId: actor.officialId, unitId: {$in: units('chief-auditor', 'auditor')}}
    allow(['read', 'declare'], 'Impairment', own)
    allow(['read', 'edit'], 'AuditorKin', own)
  }
  if (!has('chief-auditor')) return
  const headed = {unitId: {$in: units('chief-auditor')}}
  allow('read', 'Impairment', headed)
  allow(['read', 'edit'], 'AuditorKin', headed)
  if (actor.officialId !== null) allow('disclose', 'Impairment', {...headed, officialId: actor.officialId})
  allow(['grant', 'revoke'], 'RoleGrant', {...headed, role: 'peer-reviewer', scopeKind: 'engagement'})
}
