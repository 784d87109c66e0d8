import type {Module} from '#core'
import {renewAbilities} from '#services/accounts'
import {tasksFor, whoCan} from '#services/tasks'
import {setupSteps, setupTasks} from './setup-steps.ts'

export const officeStart: Module = {
  name: 'start',
  pages: {under: ['start'], read: async () => (await import('./office-start.routes.ts')).startRoutes},
  firstSteps: setupSteps,
  tasks: [tasksFor(whoCan('read', 'Health'), setupTasks)],
  listeners: [
    {
      hears: ['Setting'],
      async listen(tx, events) {
        // Every process caches these two settings together with the abilities, so a change must invalidate that cache.
        if (events.some(({subjectId}) => ['modules.off', 'records.office'].includes(subjectId)))
          await renewAbilities(tx)
      },
    },
  ],
}
