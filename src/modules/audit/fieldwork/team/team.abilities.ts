import type {DefineAbilities} from '#core'

/**
 * Permissions for impairments and relatives. Auditors declare their own impairments and record their own relatives. The
 * chief audit executive sees both, records relatives for all auditors, discloses their own impairments to the governor,
 * and appoints outside peer reviewers. The governor sees declarations and disclosures, but never the relatives.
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
