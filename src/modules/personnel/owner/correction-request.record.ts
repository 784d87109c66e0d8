import {canSome, type RecordKind} from '#core'
import {visibleAskedIds} from '../requests.store.ts'
import {requestsPath} from './correction-request.ts'

/** Whoever may read a request may read its evidence and events. */
export const requestRecord: RecordKind = {
  label: 'entry.requestRecord',
  table: 'correction_request',
  readable: (db, ability) =>
    canSome(ability, 'read', 'CorrectionRequest') ? visibleAskedIds(db, ability, 'correctionRequest') : null,
  href: () => requestsPath,
  confidential: true,
}
