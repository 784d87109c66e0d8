import {can, type DatabaseSize, type Deps, databaseSize, type Translate} from '#core'
import {forbidden, hasClockJumped, newId, Refusal} from '#lib'
import {isKeyFileCopyConfirmed} from '#services/backup'
import {formatFileSize} from '#services/files'
import {countJobsByState, formatJobFailure, jobRow, listUnfinishedJobs} from '#services/jobs'
import {type Ctx, fact, field, formGroup, formModel, pageHead, type Routes, show, translatorFor} from '#web'
import manifest from '../../../package.json' with {type: 'json'}
import {type HealthCheckReport, type HealthCheckStatus, needsAttention, statusOfCheck} from './check.ts'
import {runHealthChecks} from './checks.ts'
import {confirmSystemDate} from './clock.actions.ts'
import {clockPath, findBuddhistEraClockProblem, getSystemAndTrustedTime} from './clock.ts'

/**
 * Registers the administrator's `/health` page and the clock confirmation form. Requests without a session are answered
 * earlier, by `web/http/health.ts`.
 */
export function healthRoutes(router: Routes, deps: Deps): void {
  router.get('/health', (ctx) => showHealth(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'health',
    load({state: {caller}}) {
      if (!can(caller.ability, 'confirm', 'Health', {})) throw forbidden()
      return caller
    },
    above: (_, t) => [{label: t('health.title'), href: '/health'}],
  })
  form('clock', {
    path: clockPath,
    requireOpen() {
      const trouble = findBuddhistEraClockProblem()
      if (trouble) throw new Refusal('conflict', trouble)
    },
    fields: {day: field.date({label: 'health.clock.day'})},
    page: (_, t) => ({
      lead: t(hasClockJumped() ? 'health.clock.ask' : 'health.clock.believed', getSystemAndTrustedTime()),
    }),
    handle: (caller, {day}) => confirmSystemDate(deps, caller, day),
  })
}

async function showHealth(ctx: Ctx, deps: Deps): Promise<void> {
  const {lang, caller} = ctx.state
  if (!can(caller.ability, 'read', 'Health', {})) throw forbidden()
  const [isCopied, checks, counts, jobs, size] = await Promise.all([
    isKeyFileCopyConfirmed(deps.db),
    runHealthChecks(deps, lang),
    countJobsByState(deps.db),
    listUnfinishedJobs(deps.db),
    databaseSize(deps.db),
  ])
  const {dataDir, backupDir, secretFile} = deps.config
  const of = {
    checks,
    counts,
    jobs,
    size,
    dataDir,
    backsUp: backupDir !== null,
    key: isCopied ? null : secretFile,
    uptime: process.uptime(),
  }
  const model = healthPage(of, translatorFor(ctx))
  show(ctx, deps, 'health', model)
}

type Health = {
  checks: HealthCheckReport[]
  counts: Record<string, number>
  jobs: Awaited<ReturnType<typeof listUnfinishedJobs>>
  size: DatabaseSize
  dataDir: string
  /** Whether there is a folder for backups. */
  backsUp: boolean
  /** The path of the key file, or null once someone has made a copy of the file. */
  key: string | null
  /** The process uptime in seconds. */
  uptime: number
}

const maxTables = 8
const rowCountRounding = 1000

function healthPage({checks, counts, jobs, size, dataDir, backsUp, key, uptime}: Health, t: Translate) {
  const button = () => formModel({fields: [], submission: newId()}, {}, [], t)
  const waiting = counts.waiting ?? 0
  const failed = counts.failed ?? 0
  return {
    ...pageHead(t('health.title')),
    ok: !checks.some(needsAttention),
    backup: backsUp ? {action: '/health/backups', form: button()} : null,
    key: key === null ? null : {text: t('health.key.text', {file: key}), action: '/health/key', form: button()},
    lead: summariseChecks(checks, t),
    checks: checks.map((check) => checkRow(check, t)),
    facts: [
      fact(t('health.fact.mukda'), manifest.version),
      fact(t('health.fact.node'), process.versions.node),
      fact(t('health.fact.uptime'), uptimeText(uptime, t)),
      fact(t('health.fact.dataDir'), dataDir),
      fact(t('health.fact.size'), formatFileSize(size.bytes)),
      fact(t('health.fact.jobs'), t('health.jobCounts', {waiting, running: counts.running ?? 0, failed})),
    ],
    jobs: jobs.map((job) => ({...jobRow(job, t), cause: formatJobFailure(job, t)})),
    tables: size.tables
      .filter(({table}) => !/^(kysely|migration)_/.test(table))
      // Counts are rounded, because an exact one could reveal a single secret record.
      .map(({table, rows}) => ({table, rows: rows - (rows % rowCountRounding)}))
      .sort((a, b) => b.rows - a.rows || a.table.localeCompare(b.table))
      .slice(0, maxTables)
      .map(({table, rows}) => ({
        table,
        rows: `${rows === 0 ? '< ' : ''}${(rows || rowCountRounding).toLocaleString('en')}`,
      })),
  }
}

function summariseChecks(checks: HealthCheckReport[], t: Translate): string {
  const {fault, warning, pending} = Object.groupBy(checks, statusOfCheck)
  if (fault) return t('health.wrong', {count: fault.length})
  if (warning) return t('health.hasWarning')
  return t(pending ? 'health.unproven' : 'health.well')
}

const badges: Record<HealthCheckStatus, {key: string; tone: string}> = {
  ok: {key: 'health.good', tone: 'good'},
  warning: {key: 'health.warning', tone: 'attention'},
  unchecked: {key: 'health.unchecked', tone: 'neutral'},
  pending: {key: 'health.notYet', tone: 'neutral'},
  fault: {key: 'health.bad', tone: 'attention'},
}

function checkRow(check: HealthCheckReport, t: Translate) {
  const {key, tone} = badges[statusOfCheck(check)]
  return {
    ...check,
    label: t(`health.check.${check.name}`),
    href: check.name === 'mail' ? '/health/mail' : null,
    state: {label: t(key), tone},
  }
}

function uptimeText(seconds: number, t: Translate): string {
  const days = Math.floor(seconds / 86_400)
  const hours = Math.floor((seconds / 3600) % 24)
  const minutes = Math.floor((seconds / 60) % 60)
  return t('health.uptime', {days: days ?? 0, hours: hours ?? 0, minutes: minutes ?? 0})
}
