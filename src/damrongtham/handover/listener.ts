import {docketSubject} from '../../integrity/index.ts'
import type {Parts} from '../../platform/slice.ts'
import type {Listener} from '../../platform/work.ts'

export const docketListener = (parts: Parts): Listener => ({
  hears: [docketSubject],
  async listen(work, events) {
    const ids = events
      .filter(({type}) => /\.step-(recorded|signed|withdrawn)$/.test(type))
      .map(({subjectId}) => subjectId)
    if (ids.length > 0) await (await import('./from-docket.ts')).hearFromDockets(work, parts, [...new Set(ids)])
  },
})
