import {canSome, type DefineAbilities, type RecordKind, type Role} from '#core'
import {visibleHrRequestIds} from '../requests.store.ts'
import {loadCertificateNumbers} from './certificate.store.ts'
import {certificatePrintPath} from './certificate.ts'

/**
 * Defines the permissions on certificates. Provincial HR issues them, because it maintains their number register.
 * Officials can read their own certificates, but no one issues a certificate to themselves.
 */
export const certificateAbilities: DefineAbilities = ({actor, allow, forbid, has, units}) => {
  if (actor.kind !== 'account') return
  const issuing: Role[] = ['hr-head', 'hr-officer']
  if (has(...issuing)) allow(['read', 'issue'], 'Certificate', {unitId: {$in: units(...issuing)}})
  if (actor.officialId === null) return
  allow('read', 'Certificate', {id: actor.officialId})
  forbid('issue', 'Certificate', {id: actor.officialId})
}

/** The record type of certificates. A user who may read a certificate may also read its events. */
export const certificateRecord: RecordKind = {
  label: 'certificate.one',
  table: 'certificate',
  readable: (db, ability) =>
    canSome(ability, 'read', 'Certificate') ? visibleHrRequestIds(db, ability, 'certificate') : null,
  href: certificatePrintPath,
  names: loadCertificateNumbers,
}
