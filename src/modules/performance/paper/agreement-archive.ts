// Archives an agreement's document when both parties have signed it, and again whenever a change is signed or undone.

import type {Deps, Recorded, Tx} from '#core'
import {archiveIssued} from '#services/documents'
import {agreementById} from '../agreement/agreement.store.ts'
import {changesOf} from '../agreement/change.store.ts'
import {agreementSheet} from './agreement.paper.ts'

const signed = [
  'performance.agreement.signed',
  'performance.agreement.change-signed',
  'performance.agreement.change-undone',
]

export const archiveSigned =
  (deps: Deps) =>
  async (tx: Tx, events: readonly Recorded[]): Promise<void> => {
    const ids = events.flatMap(({type, subjectId}) => (signed.includes(type) ? [subjectId] : []))
    for (const id of new Set(ids)) {
      const change = (await changesOf(tx.db, id)).find(({state}) => state === 'signed')
      const on = change?.signedOn ?? (await agreementById(tx.db, id))?.signedOn ?? tx.today
      await archiveIssued(tx, deps, agreementSheet, id, {on, reason: change?.reason ?? null})
    }
  }
