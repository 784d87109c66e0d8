import type {Deps, Listener} from '#core'
import {docketSubject} from '#modules/integrity'
import {destroyHandedOver} from '../disposal/matters.store.ts'
import {hearFromDockets} from './from-docket.ts'

export const docketListener = (deps: Deps): Listener => ({
  hears: [docketSubject],
  async listen(tx, events) {
    const idsOf = (types: RegExp) => [
      ...new Set(events.flatMap(({type, subjectId}) => (types.test(type) ? subjectId : []))),
    ]
    const ids = idsOf(/\.step-(recorded|signed|withdrawn)$/)
    const gone = idsOf(/^trail\.record\.destroyed$/)
    if (ids.length > 0) await hearFromDockets(tx, deps, ids)
    if (gone.length > 0) await destroyHandedOver(tx, gone)
  },
})
