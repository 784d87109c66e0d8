// Sends any module's documents by mail, with one form and one delivery history.

import type {Module} from '#core'
import {hasMail} from '#services/mail'
import {tasksFor} from '#services/tasks'
import {dispatchPanels, dispatchTasks} from './dispatch.page.ts'
import {followJob} from './dispatch.ts'
import {followDispatches} from './follow.ts'

export {deliveriesOf, holdersOver} from './dispatch.store.ts'
export {type Content, type Dispatching, dispatchPath, type Outgoing} from './dispatch.ts'
export {forgetDispatches, stopDispatches} from './forget.store.ts'

export const dispatch: Module = {
  name: 'dispatch',
  pages: {under: ['dispatch'], read: async () => (await import('./dispatch.routes.ts')).dispatchRoutes},
  panels: async (deps, caller, of, lang) =>
    hasMail(deps) && deps.modules.some(({dispatches}) => dispatches?.[of.subject])
      ? dispatchPanels(deps, caller, of, lang)
      : [],
  tasks: [tasksFor((_, deps) => hasMail(deps), dispatchTasks)],
  jobs: {[followJob]: followDispatches},
}
