import type {DefineAbilities, Role} from '#core'

/**
 * HR of the province issues certificates, because it keeps the register of their numbers. An official reads his own,
 * but nobody issues one to himself.
 */
export const certificateAbilities: DefineAbilities = ({actor, allow, forbid, has, units}) => {
  if (actor.kind !== 'account') return
  const issuing: Role[] = ['hr-head', 'hr-officer']
  if (has(...issuing)) allow(['read', 'issue'], 'Certificate', {unitId: {$in: units(...issuing)}})
  if (actor.officialId === null) return
  allow('read', 'Certificate', {id: actor.officialId})
  forbid('issue', 'Certificate', {id: actor.officialId})
}
