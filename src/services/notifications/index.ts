// Notifications: a person's tasks reach him by mail, or as two lines to paste into LINE.

import type {Module} from '#core'
import {lazy} from '#lib'
import {hasMail} from '#services/mail'
import {choices} from './notice.store.ts'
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
    [lookJob]: lazy(async () => (await import('./notify.ts')).notifyOfChanges),
    [digestJob]: lazy(async () => (await import('./notify.ts')).sendDigests),
  },
  start: planDigests,
}
