// Sends any module's documents by mail, with one form and one delivery history.

import type {Module} from '#core'
import {lazy, once} from '#lib'
import {hasMail} from '#services/mail'
import {tasksFor} from '#services/tasks'
import {followJob} from './dispatch.ts'

export {deliveriesOf, holdersOver} from './dispatch.store.ts'
export {type Content, type Dispatching, dispatchPath, type Outgoing} from './dispatch.ts'
export {forgetDispatches, stopDispatches} from './forget.store.ts'

const page = once(() => import('./dispatch.page.ts'))

export const dispatch: Module = {
  name: 'dispatch',
  pages: {under: ['dispatch'], read: async () => (await import('./dispatch.routes.ts')).dispatchRoutes},
  panels: async (deps, caller, of, lang) =>
    hasMail(deps) && deps.modules.some(({dispatches}) => dispatches?.[of.subject])
      ? (await page()).dispatchPanels(deps, caller, of, lang)
      : [],
  tasks: [
    tasksFor(
      (_, deps) => hasMail(deps),
      async () => (await page()).dispatchTasks,
    ),
  ],
  jobs: {[followJob]: lazy(async () => (await import('./follow.ts')).followDispatches)},
}
