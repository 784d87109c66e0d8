// Notifies users of their tasks by email, or with a two-line message to paste into the LINE chat app.

import type {Module} from '#core'
import {isMailEnabled} from '#services/mail'
import {noticePreferences} from './notice.store.ts'
import {notifyOfChanges, sendDigests} from './notify.ts'
import {changeNotificationJob, createNoticeChangeListener, digestJob, scheduleDigests} from './planning.ts'

export {selectAccountsAcceptingRequestMail} from './notice.store.ts'
export {lineChatMessagePath} from './notice.ts'
export {notifyAccountsSoon} from './planning.ts'

export const notifications: Module = {
  name: 'notice',
  pages: {under: ['account', 'line'], read: async () => (await import('./notice.routes.ts')).noticeRoutes},
  records: noticePreferences.record,
  panels: async (deps, _caller, {subject}) =>
    subject === 'OwnAccount' && isMailEnabled(deps) ? [{view: 'notice/_card', model: {}}] : [],
  listeners: (deps) => [createNoticeChangeListener(deps)],
  jobs: {
    [changeNotificationJob]: notifyOfChanges,
    [digestJob]: sendDigests,
  },
  start: scheduleDigests,
}
