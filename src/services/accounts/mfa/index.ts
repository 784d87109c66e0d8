// Multi-factor authentication: one check on every session, however it was opened.

import type {Module} from '#core'
import {allUsersAudience, defineTaskSource} from '#services/tasks'
import {formRoute} from '#web'
import {mfaPaths} from './mfa.ts'
import {recoveryCodeTasks} from './recovery-codes.tasks.ts'

export {resetSecondFactors} from './reset.actions.ts'

const steps = async () => (await import('./step.routes.ts')).mfaStepHandlers

export const mfa: Module = {
  name: 'factor',
  // Other pages treat a session that awaits its second factor as signed out, so these routes load it themselves.
  publicRoutes(router, deps) {
    for (const step of ['proof', 'app', 'passkey'] as const)
      formRoute(router, {
        path: mfaPaths[step],
        show: async (ctx, formState) => (await steps())[step].show(ctx, deps, formState),
        submit: async (ctx) => (await steps())[step].submit(ctx, deps),
      })
  },
  pages: {under: ['account', 'accounts'], read: async () => (await import('./mfa.routes.ts')).mfaRoutes},
  tasks: [defineTaskSource(allUsersAudience, recoveryCodeTasks)],
}
