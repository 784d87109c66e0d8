// Archives an agreement's document when both parties have signed it, and again whenever a change is signed or undone.

import type {Deps, RecordedEvent, Tx} from '#core'
import {archiveIssuedDocument} from '#services/documents'
import {agreementById} from '../agreement/agreement.store.ts'
import {listAgreementChanges} from '../agreement/change.store.ts'
import {agreementDocumentTemplate} from './agreement.paper.ts'

const archivingEventTypes = [
  'performance.agreement.signed',
  'performance.agreement.change-signed',
  'performance.agreement.change-undone',
]

export const createAgreementArchiveListener =
  (deps: Deps) =>
  async (tx: Tx, events: readonly RecordedEvent[]): Promise<void> => {
    const ids = events.flatMap(({type, subjectId}) => (archivingEventTypes.includes(type) ? [subjectId] : []))
    for (const id of new Set(ids)) {
      const change = (await listAgreementChanges(tx.db, id)).find(({state}) => state === 'signed')
      const on = change?.signedOn ?? (await agreementById(tx.db, id))?.signedOn ?? tx.today
      await archiveIssuedDocument(tx, deps, agreementDocumentTemplate, id, {on, reason: change?.reason ?? null})
    }
  }
