import {canSome, type RecordKind} from '#core'
import {visibleRequestIds} from '../requests.store.ts'
import {certificateNumbers} from './certificate.store.ts'
import {certificatePrint} from './certificate.ts'

/** Whoever may read a certificate may read its events. */
export const certificateRecord: RecordKind = {
  label: 'certificate.one',
  table: 'certificate',
  readable: (db, ability) =>
    canSome(ability, 'read', 'Certificate') ? visibleRequestIds(db, ability, 'certificate') : null,
  href: certificatePrint,
  names: certificateNumbers,
}
