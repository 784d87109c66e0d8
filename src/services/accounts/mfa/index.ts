// The second factor: one gate on every session, whichever way it was opened.

import type {Module} from '#core'
import {lazy} from '#lib'
import {formRoute} from '#web'
import {paths} from './mfa.ts'

export const resetFactor = lazy(async () => (await import('./reset.actions.ts')).resetFactor)

const steps = async () => (await import('./step.routes.ts')).steps

export const mfa: Module = {
  name: 'factor',
  // a session at the gate is nobody's to every other page, so these ask for it themselves
  publicRoutes(router, deps) {
    for (const step of ['proof', 'app', 'passkey'] as const)
      formRoute(router, {
        path: paths[step],
        show: async (ctx, formState) => (await steps())[step].show(ctx, deps, formState),
        submit: async (ctx) => (await steps())[step].submit(ctx, deps),
      })
  },
  pages: {under: ['account', 'accounts'], read: async () => (await import('./mfa.routes.ts')).factorRoutes},
}
