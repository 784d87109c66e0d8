// Papers by mail: one form, one outbox and one record of the way, for the papers of every department.
import {later} from '../later.ts'
import {hasMail} from '../mail/index.ts'
import type {Slice} from '../slice.ts'
import {followJob} from './dispatch.ts'

const page = () => import('./dispatch.page.ts')

export const dispatch: Slice = {
  name: 'dispatch',
  pages: {under: ['dispatch'], read: async () => (await import('./dispatch.routes.ts')).dispatchRoutes},
  panels: async (parts, caller, of, lang) =>
    hasMail(parts) && parts.slices.some(({dispatches}) => dispatches?.[of.subject])
      ? (await page()).dispatchPanels(parts, caller, of, lang)
      : [],
  tasks: async (parts, caller) => (hasMail(parts) ? (await page()).dispatchTasks(parts, caller) : []),
  jobs: {[followJob]: later(async () => (await import('./follow.ts')).followDispatches)},
}
