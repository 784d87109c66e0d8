import {canSome, type DefineAbilities, type RecordKind, type Role} from '#core'
import {visibleRequestIds} from '../requests.store.ts'
import {certificateNumbers} from './certificate.store.ts'
import {certificatePrint} from './certificate.ts'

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

/** Whoever may read a certificate may read its events. */
export const certificateRecord: RecordKind = {
  label: 'certificate.one',
  table: 'certificate',
  readable: (db, ability) =>
    canSome(ability, 'read', 'Certificate') ? visibleRequestIds(db, ability, 'certificate') : null,
  href: certificatePrint,
  names: certificateNumbers,
}
