import type {Listener} from '#core'
import {matterSubject} from '../matter/matter.ts'
import {lapseResults} from './telling.actions.ts'

const idle = /\.(received|noted|told|asked|closed|viewed|revealed|downloaded|attached)$/

export const resultListener: Listener = {
  hears: [matterSubject],
  async listen(tx, events) {
    const ids = new Set(events.filter(({type}) => !idle.test(type)).map(({subjectId}) => subjectId))
    if (ids.size > 0) await lapseResults(tx, [...ids])
  },
}
