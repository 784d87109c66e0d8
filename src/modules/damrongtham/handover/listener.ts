import type {Deps, Listener} from '#core'
import {docketSubject} from '#modules/integrity'
import {destroyHandedOverMatters} from '../disposal/matters.store.ts'
import {syncMattersFromDockets} from './from-docket.ts'

export const createDocketToMatterListener = (deps: Deps): Listener => ({
  hears: [docketSubject],
  async listen(tx, events) {
    const idsOf = (types: RegExp) => [
      ...new Set(events.flatMap(({type, subjectId}) => (types.test(type) ? subjectId : []))),
    ]
    const ids = idsOf(/\.step-(recorded|signed|withdrawn)$/)
    const gone = idsOf(/^trail\.record\.destroyed$/)
    if (ids.length > 0) await syncMattersFromDockets(tx, deps, ids)
    if (gone.length > 0) await destroyHandedOverMatters(tx, gone)
  },
})
