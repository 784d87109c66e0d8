import {canSome, type RecordKind} from '#core'
import {visibleHrRequestIds} from '../requests.store.ts'
import {correctionRequestsPath} from './correction-request.ts'

/** Whoever may read a request may read its evidence and events. */
export const correctionRequestRecord: RecordKind = {
  label: 'entry.requestRecord',
  table: 'correction_request',
  readable: (db, ability) =>
    canSome(ability, 'read', 'CorrectionRequest') ? visibleHrRequestIds(db, ability, 'correctionRequest') : null,
  href: () => correctionRequestsPath,
  confidential: true,
}
