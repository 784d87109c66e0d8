// Checks whether this installation is healthy, for the administrator's page and for the command line.

import {stat} from 'node:fs/promises'
import {
  cliCommand,
  type Deps,
  databaseVersion,
  hasExampleKey,
  hasTrigger,
  isMissingColumnError,
  isMissingTableError,
  pendingMigrations,
  translator,
} from '#core'
import {addMs, dayMs, hourMs} from '#lib'
import {countProblemJobs} from '#services/jobs'
import {checkMailDelivery, isMailEnabled} from '#services/mail'
import type {Lang} from '#thai'
import {findUntrustedProxy} from '#web'
import {checkLastBackup} from './backup-check.ts'
import {buildHealthResult, type HealthCheck, type HealthCheckReport, type HealthResult} from './check.ts'
import {readTrustedTime} from './clock.store.ts'
import {findLastEventTime, findSystemClockProblem} from './clock.ts'
import {checkBackupDisk, checkDataDisk} from './disk-checks.ts'
import {listFolderProblems} from './folders.ts'
import {countMailDueBefore, hasSentMail} from './health.store.ts'

/**
 * Checks that each secret record can be read by at least one user who has ever signed in. `readers` lists the permitted
 * users of each record. The administrator who sees the result could be the accused in such a record, so the message
 * does not reveal whether any exist, or how many.
 */
export function checkSecretRecordReaders(
  readers: readonly {lastSignInAt?: string | null}[][],
  key: string,
): HealthResult {
  if (readers.every((some) => some.some(({lastSignInAt}) => lastSignInAt)))
    return buildHealthResult(true, 'health.hasReaders')
  return {ok: false, pending: readers.every((some) => some.length > 0), message: {key}}
}

const database: HealthCheck = async ({db}) =>
  buildHealthResult(true, 'health.database.ok', {version: await databaseVersion(db)})

const migrateCommand = `${cliCommand} migrate`

const migrations: HealthCheck = async ({db}) => {
  const pending = await pendingMigrations(db)
  return pending.length === 0
    ? buildHealthResult(true, 'health.migrations.ok')
    : {
        ...buildHealthResult(false, 'health.migrations.pending', {names: pending.join(', '), command: migrateCommand}),
        pending: true,
      }
}

/**
 * Checks that the triggers exist that stop the audit trail from being rewritten. They may be missing, because on a
 * server with a binary log only a privileged user may create triggers.
 */
const guard: HealthCheck = async ({db}) => {
  const guarded =
    (await hasTrigger(db, 'event', 'event_no_update')) && (await hasTrigger(db, 'event', 'event_no_delete'))
  const help = {command: migrateCommand, setting: 'MIGRATION_DATABASE_URL'}
  return guarded ? buildHealthResult(true, 'health.guard.ok') : buildHealthResult(false, 'health.guard.missing', help)
}

const secret: HealthCheck = async ({keys, config: {secretFile: file}}) => {
  if (hasExampleKey(keys)) return {...buildHealthResult(true, 'health.secret.public'), caveat: 'warning'}
  const {mode} = await stat(file)
  // Windows protects files with access control lists, which Node.js cannot read.
  if (process.platform === 'win32')
    return {...buildHealthResult(true, 'health.secret.unchecked', {file}), caveat: 'unchecked'}
  if ((mode & 0o077) === 0) return buildHealthResult(true, 'health.secret.ok')
  return buildHealthResult(false, 'health.secret.open', {file, command: `chmod 600 ${file}`})
}

const maxJobDelayMs = 10 * 60_000

const jobs: HealthCheck = async ({db, clock}) => {
  const late = addMs(clock.now(), -maxJobDelayMs)
  const dayAgo = addMs(clock.now(), -dayMs)
  const {overdue, failed} = await countProblemJobs(db, {late, since: dayAgo})
  if (overdue > 0) return buildHealthResult(false, 'health.jobs.overdue', {count: overdue})
  return failed > 0
    ? buildHealthResult(false, 'health.jobs.failed', {count: failed})
    : buildHealthResult(true, 'health.jobs.ok')
}

const folders: HealthCheck = async ({config}, lang) => {
  const troubles = await listFolderProblems(config, lang)
  return troubles.length > 0 ? {ok: false, message: troubles.join(' · ')} : buildHealthResult(true, 'health.folders.ok')
}

/**
 * Checks email delivery. The result stays pending until an email has been sent, because the absence of failures proves
 * nothing before then.
 */
const mail: HealthCheck = async (deps) => {
  const found = await checkMailDelivery(deps)
  if (!found.ok || !deps.config.mail) return found
  const late = addMs(deps.clock.now(), -3 * hourMs)
  if ((await countMailDueBefore(deps.db, late)) > 0) return buildHealthResult(false, 'health.mail.late')
  return (await hasSentMail(deps.db)) ? found : {...buildHealthResult(false, 'health.mail.none'), pending: true}
}

const clockToleranceMs = 60_000

/**
 * Checks that the system clock has not jumped or gone back. Even a small step back matters, because events are ordered
 * by time.
 */
const clock: HealthCheck = async (deps) => {
  const trouble = findSystemClockProblem()
  if (trouble) return {ok: false, message: trouble}
  const stored = await readTrustedTime(deps.db)
  const last = stored === null ? await findLastEventTime(deps.db) : Date.parse(stored)
  const now = deps.clock.now()
  const back = last !== null && last > Date.parse(now) + clockToleranceMs
  return buildHealthResult(!back, back ? 'health.clock.back' : 'health.clock.ok', {now})
}

const node: HealthCheck = async () => {
  const path = process.execPath
  const isBundled = /node_modules[\\/]node-/.test(path)
  return buildHealthResult(true, isBundled ? 'health.node.bundled' : 'health.node.own', {
    version: process.versions.node,
    path,
  })
}

/** Reports a proxy that is not configured. One on another computer only warns, because any visitor can imitate it. */
const proxy: HealthCheck = async ({config}) => {
  const seen = findUntrustedProxy(config)
  if (!seen) return null
  const values = {setting: `TRUSTED_PROXIES${seen.localAddress ? `=${seen.localAddress}` : ''}`, url: 'PUBLIC_URL'}
  if (seen.localAddress) return buildHealthResult(false, 'health.proxy.local', values)
  return {...buildHealthResult(true, 'health.proxy.remote', values), caveat: 'warning'}
}

const checks = {
  database,
  migrations,
  guard,
  disk: checkDataDisk,
  secret,
  backup: checkLastBackup,
  backupDisk: checkBackupDisk,
  jobs,
  mail,
  clock,
  node,
  folders,
  proxy,
}

/** Runs all health checks and translates their messages. A check that throws counts as failed. */
export async function runHealthChecks(deps: Deps, lang: Lang = 'th'): Promise<HealthCheckReport[]> {
  const t = translator(lang)
  const all = [checks, ...deps.modules.map(({healthChecks = {}}) => healthChecks)].flatMap((some) =>
    Object.entries(some),
  )
  const applicable = all.filter(([name]) => name !== 'mail' || isMailEnabled(deps))
  const reports = await Promise.all(
    applicable.map(async ([name, ask]) => {
      const result = await ask(deps, lang).catch(async (error: unknown): Promise<HealthResult> => {
        const isOld =
          (isMissingTableError(error) || isMissingColumnError(error)) && (await pendingMigrations(deps.db)).length > 0
        if (isOld) return {...buildHealthResult(false, 'health.afterUpgrade'), pending: true}
        const {code, message: why} = error as {code?: string; message?: string}
        return buildHealthResult(false, 'health.impossible', {why: code ?? why ?? ''})
      })
      if (!result) return []
      const {ok, pending = false, caveat = null, message} = result
      return {
        name,
        ok,
        pending,
        caveat,
        message: typeof message === 'string' ? message : t(message.key, message.values),
      }
    }),
  )
  return reports.flat()
}
