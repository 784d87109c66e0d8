// Notifies users of their tasks by email, or with a two-line message to paste into the LINE chat app.

import type {Module} from '#core'
import {hasMail} from '#services/mail'
import {choices} from './notice.store.ts'
import {notifyOfChanges, sendDigests} from './notify.ts'
import {digestJob, lookJob, noteChanges, planDigests} from './planning.ts'

export {linePath} from './notice.ts'

export const notifications: Module = {
  name: 'notice',
  pages: {under: ['account', 'line'], read: async () => (await import('./notice.routes.ts')).noticeRoutes},
  records: choices.record,
  panels: async (deps, _caller, {subject}) =>
    subject === 'OwnAccount' && hasMail(deps) ? [{view: 'notice/_card', model: {}}] : [],
  listeners: (deps) => [noteChanges(deps)],
  jobs: {
    [lookJob]: notifyOfChanges,
    [digestJob]: sendDigests,
  },
  start: planDigests,
}
