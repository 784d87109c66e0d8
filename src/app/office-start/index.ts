import type {Module} from '#core'
import {invalidateAllAbilities} from '#services/accounts'
import {audienceWithPermission, defineTaskSource} from '#services/tasks'
import {setupSteps, setupTasks} from './setup-steps.ts'

export const officeSetupModule: Module = {
  name: 'start',
  pages: {under: ['start'], read: async () => (await import('./office-start.routes.ts')).officeSetupRoutes},
  firstSteps: setupSteps,
  tasks: [defineTaskSource(audienceWithPermission('read', 'Health'), setupTasks)],
  listeners: [
    {
      hears: ['Setting'],
      async listen(tx, events) {
        // Every process caches these two settings together with the abilities, so a change must invalidate that cache.
        if (events.some(({subjectId}) => ['modules.off', 'records.office'].includes(subjectId)))
          await invalidateAllAbilities(tx)
      },
    },
  ],
}
