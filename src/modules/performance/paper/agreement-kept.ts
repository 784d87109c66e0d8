// An agreement is kept as both sides signed it, and again whenever they sign a change.

import type {Deps, Recorded, Work} from '#core'
import {keepIssued} from '#services/documents'
import {agreementById} from '../agreement/agreement.store.ts'
import {changesOf} from '../agreement/change.store.ts'
import {agreementSheet} from './agreement.paper.ts'

const signed = ['performance.agreement.signed', 'performance.agreement.change-signed']

export const keepSigned =
  (deps: Deps) =>
  async (work: Work, events: readonly Recorded[]): Promise<void> => {
    const ids = events.flatMap(({type, subjectId}) => (signed.includes(type) ? [subjectId] : []))
    for (const id of new Set(ids)) {
      const change = (await changesOf(work.db, id)).find(({state}) => state === 'signed')
      const on = change?.signedOn ?? (await agreementById(work.db, id))?.signedOn ?? work.today
      await keepIssued(work, deps, agreementSheet, id, {on, reason: change?.reason ?? null})
    }
  }
