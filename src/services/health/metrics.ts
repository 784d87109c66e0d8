// Serves `/metrics` for Prometheus. No label names a person, record or page, because page usage could reveal a secret
// matter.
import {hash, timingSafeEqual} from 'node:crypto'
import {setTimeout as pause} from 'node:timers/promises'
import {collectDefaultMetrics, Gauge, Histogram, Registry} from 'prom-client'
import type {Deps} from '#core'
import {findLastBackupTime} from '#services/backup'
import {countJobsByState} from '#services/jobs'
import type {Ctx, Middleware} from '#web'
import {runHealthChecks} from './checks.ts'
import {countMailDueBefore} from './health.store.ts'

const digest = (text: string) => hash('sha256', text, 'buffer')

/** Creates middleware that times every request and serves `/metrics` to clients with the bearer token. */
export function createMetricsMiddleware(deps: Deps, token: string): Middleware {
  const own = new Registry()
  collectDefaultMetrics({register: own})
  const requests = new Histogram({
    name: 'mukda_http_request_duration_seconds',
    help: 'Time to answer a request.',
    labelNames: ['kind', 'status'],
    registers: [own],
  })

  async function scrape(ctx: Ctx): Promise<void> {
    ctx.set('Cache-Control', 'no-store')
    if (!timingSafeEqual(digest(ctx.get('Authorization')), digest(`Bearer ${token}`))) {
      ctx.status = 401
      return ctx.set('WWW-Authenticate', 'Bearer')
    }
    ctx.set('Content-Type', own.contentType)
    ctx.body = (await Promise.all([collectInstallationMetrics(deps), own.metrics()])).join('\n')
  }

  return async function measureRequest(ctx, next) {
    if (ctx.path === '/metrics' && ctx.method === 'GET') return scrape(ctx as Ctx)
    const end = requests.startTimer()
    await next()
    // Public portal requests have no id and are not counted, because the time of a complaint could identify its sender.
    if (ctx.state.requestId) end({kind: ['GET', 'HEAD'].includes(ctx.method) ? 'read' : 'write', status: ctx.status})
  }
}

/** Shorter than Prometheus's ten-second timeout, so that a hanging database is still reported. */
const databaseTimeoutMs = 8000

/**
 * Collects the database, health, job, backup and mail metrics. They are rebuilt for each scrape, so that unreadable
 * values are absent instead of stale.
 */
async function collectInstallationMetrics(deps: Deps): Promise<string> {
  const {db, clock} = deps
  const registry = new Registry()
  const gauge = (name: string, help: string, ...labelNames: string[]) =>
    new Gauge({name: `mukda_${name}`, help, labelNames, registers: [registry]})
  const read = await Promise.race([
    Promise.all([
      runHealthChecks(deps),
      countJobsByState(db),
      findLastBackupTime(db),
      countMailDueBefore(db, clock.now()),
    ]).catch(() => null),
    pause(databaseTimeoutMs, null, {ref: false}),
  ])
  gauge('database_up', 'Whether the database answers.').set(read ? 1 : 0)
  if (!read) return registry.metrics()
  const [checks, counts, backup, mails] = read
  const health = gauge('health_check_ok', 'The checks of the health page.', 'check')
  for (const {name, ok} of checks) health.set({check: name}, Number(ok))
  const jobs = gauge('jobs', 'Background jobs.', 'state')
  for (const state of ['waiting', 'running', 'failed']) jobs.set({state}, counts[state] ?? 0)
  gauge('last_backup_timestamp_seconds', 'The last backup; 0 for none.').set(backup ? Date.parse(backup) / 1000 : 0)
  gauge('mail_due', 'Mails that are due and not yet sent.').set(mails)
  return registry.metrics()
}
