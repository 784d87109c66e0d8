// Health checks of the installation, for the administrator's page and the command line.

import {canSome, type Deps, hasRole, type Module} from '#core'
import {once} from '#lib'
import {audienceWithPermission, defineTaskSource} from '#services/tasks'
import type {Middleware} from '#web'
import type {HealthCheck} from './check.ts'
import {selectClockConfirmations} from './clock.store.ts'
import {failedBackupTasks} from './failed-backup.tasks.ts'

declare module '#core' {
  interface Module {
    /** The module's health checks by name. Each name needs a label under `health.check`. */
    healthChecks?: Record<string, HealthCheck>
  }
  interface Permissions {
    Health: 'read' | 'confirm'
  }
}

export {type HealthCheck, type HealthCheckStatus, needsAttention, statusOfCheck} from './check.ts'
export {checkSecretRecordReaders, runHealthChecks} from './checks.ts'
export {confirmSystemDate} from './clock.actions.ts'
export {
  assertGregorianClock,
  evaluateSystemClock,
  findLastEventTime,
  startTrustedTimePolling,
  syncTrustedTime,
} from './clock.ts'
export {listFolderProblems} from './folders.ts'

/** Creates the metrics middleware lazily, so that prom-client is loaded only if metrics are enabled. */
export function lazyMetricsMiddleware(deps: Deps, token: string): Middleware {
  const middleware = once(async () => (await import('./metrics.ts')).createMetricsMiddleware(deps, token))
  return async (ctx, next) => (await middleware())(ctx, next)
}

export const health: Module = {
  name: 'health',
  pages: {under: ['health'], read: async () => (await import('./health.routes.ts')).healthRoutes},
  abilities({actor, allow}) {
    if (hasRole(actor, 'administrator')) allow(['read', 'confirm'], 'Health')
    if (actor.kind === 'console') allow('confirm', 'Health')
  },
  records: {
    Health: {
      label: 'health.title',
      readable: (db, ability) => (canSome(ability, 'read', 'Health') ? selectClockConfirmations(db) : null),
    },
  },
  tasks: [defineTaskSource(audienceWithPermission('read', 'Health'), failedBackupTasks)],
  nav: [
    {
      label: 'health.nav',
      href: '/health',
      group: 'office',
      order: 8,
      shows: (ability) => canSome(ability, 'read', 'Health'),
    },
  ],
}
