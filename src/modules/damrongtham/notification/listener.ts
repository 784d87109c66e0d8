import type {Listener} from '#core'
import {matterSubject} from '../matter/matter.ts'
import {voidOutdatedResultNotifications} from './notification.actions.ts'

const irrelevantEventPattern = /\.(received|noted|told|asked|closed|viewed|revealed|downloaded|attached)$/

export const outdatedResultNotificationListener: Listener = {
  hears: [matterSubject],
  async listen(tx, events) {
    const ids = new Set(events.filter(({type}) => !irrelevantEventPattern.test(type)).map(({subjectId}) => subjectId))
    if (ids.size > 0) await voidOutdatedResultNotifications(tx, [...ids])
  },
}
