import {canSome, type RecordKind} from '#core'
import {visibleRequestIds} from '../requests.store.ts'
import {requestsPath} from './correction-request.ts'

/** Whoever may read a request may read its evidence and events. */
export const requestRecord: RecordKind = {
  label: 'entry.requestRecord',
  table: 'correction_request',
  readable: (db, ability) =>
    canSome(ability, 'read', 'CorrectionRequest') ? visibleRequestIds(db, ability, 'correctionRequest') : null,
  href: () => requestsPath,
  confidential: true,
}
