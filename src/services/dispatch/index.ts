// Sends any module's documents by mail, with one form and one delivery history.

import type {Module} from '#core'
import {isMailEnabled} from '#services/mail'
import {defineTaskSource} from '#services/tasks'
import {dispatchPanels, listUndeliveredEmailTasks} from './dispatch.page.ts'
import {dispatchTrackingJob} from './dispatch.ts'
import {trackDispatches} from './track-delivery.ts'

export {deleteRecordDispatches, deleteRecordEmailContent} from './cleanup.store.ts'
export {listRecipientsByRole, listRecordDeliveries} from './dispatch.store.ts'
export {type DispatchContent, type DispatchSource, dispatchPath, type OutgoingDocument} from './dispatch.ts'

export const dispatch: Module = {
  name: 'dispatch',
  pages: {under: ['dispatch'], read: async () => (await import('./dispatch.routes.ts')).dispatchRoutes},
  panels: async (deps, caller, of, lang) =>
    isMailEnabled(deps) && deps.modules.some(({dispatches}) => dispatches?.[of.subject])
      ? dispatchPanels(deps, caller, of, lang)
      : [],
  tasks: [defineTaskSource((_, deps) => isMailEnabled(deps), listUndeliveredEmailTasks)],
  jobs: {[dispatchTrackingJob]: trackDispatches},
}
