// Checks whether this installation is healthy, for the administrator's page and for the command line.

import {stat, statfs} from 'node:fs/promises'
import {decodeTime} from 'ulid'
import {cliCommand, type Deps, databaseVersion, newestEvent, pendingMigrations, translator, triggersOn} from '#core'
import type {Message} from '#lib'
import {firstInstant, lastBackup} from '#services/backup'
import {jobsInTrouble} from '#services/jobs'
import {hasMail, mailCheck} from '#services/mail'
import {bangkokDay, type Lang} from '#thai'

export type Check = {name: CheckName; ok: boolean; message: string}

type Answer = {ok: boolean; message: Message}
type Ask = (deps: Deps) => Promise<Answer>

const answer = (ok: boolean, key: string, values?: Message['values']): Answer => ({
  ok,
  message: values ? {key: `health.${key}`, values} : {key: `health.${key}`},
})

const database: Ask = async ({db}) => answer(true, 'database.ok', {version: await databaseVersion(db)})

const migrateCommand = `${cliCommand} migrate`

const migrations: Ask = async ({db}) => {
  const pending = await pendingMigrations(db)
  return pending.length === 0
    ? answer(true, 'migrations.ok')
    : answer(false, 'migrations.pending', {names: pending.join(', '), command: migrateCommand})
}

/**
 * On a server with a binary log only a privileged user may create triggers; without them the trail could be rewritten.
 */
const guard: Ask = async ({db}) => {
  const triggers = await triggersOn(db, 'event')
  const guarded = ['event_no_update', 'event_no_delete'].every((name) => triggers.includes(name))
  const help = {command: migrateCommand, setting: 'MIGRATION_DATABASE_URL'}
  return guarded ? answer(true, 'guard.ok') : answer(false, 'guard.missing', help)
}

const leastFree = 1024 ** 3

const disk: Ask = async ({config}) => {
  const {bavail, bsize} = await statfs(config.dataDir)
  const gigabytes = ((bavail * bsize) / 1024 ** 3).toFixed(1)
  const ok = bavail * bsize >= leastFree
  return answer(ok, ok ? 'disk.ok' : 'disk.low', {gigabytes, folder: config.dataDir})
}

const secret: Ask = async ({config}) => {
  const {mode} = await stat(config.secretFile)
  const ok = process.platform === 'win32' || (mode & 0o077) === 0
  const file = config.secretFile
  return ok ? answer(true, 'secret.ok') : answer(false, 'secret.open', {file, command: `chmod 600 ${file}`})
}

const patience = 10 * 60_000

const jobs: Ask = async ({db, clock}) => {
  const late = new Date(Date.parse(clock.now()) - patience).toISOString()
  const dayAgo = new Date(Date.parse(clock.now()) - 86_400_000).toISOString()
  const {overdue, failed} = await jobsInTrouble(db, {late, since: dayAgo})
  if (overdue > 0) return answer(false, 'jobs.overdue', {count: overdue})
  return failed > 0 ? answer(false, 'jobs.failed', {count: failed}) : answer(true, 'jobs.ok')
}

const oldAfterDays = 8

/** A new installation passes this check for its first days without a backup. */
const backup: Ask = async ({db, clock, config}) => {
  const last = await lastBackup(db)
  const since = last ?? (await firstInstant(db)) ?? clock.now()
  const isOld = Date.parse(clock.now()) - Date.parse(since) > oldAfterDays * 86_400_000
  const how = {setting: 'BACKUP_DIR', command: `${cliCommand} backup FILE`}
  if (last === null && config.backupDir && !isOld) return answer(true, 'backup.soon', {folder: config.backupDir})
  if (last === null) return answer(!isOld, 'backup.none', how)
  return isOld
    ? answer(false, 'backup.old', {...how, day: bangkokDay(last)})
    : answer(true, 'backup.ok', {day: bangkokDay(last)})
}

const tolerated = 60_000

/** The clock must not be behind the newest event, because events are ordered by time. */
const clock: Ask = async (deps) => {
  const newest = await newestEvent(deps.db)
  const now = deps.clock.now()
  const back = newest !== null && decodeTime(newest) > Date.parse(now) + tolerated
  return answer(!back, back ? 'clock.back' : 'clock.ok', {now})
}

const leastNode = 26

const node: Ask = async () => {
  const ok = Number(process.versions.node.split('.')[0]) >= leastNode
  const {node: version} = process.versions
  return ok
    ? answer(true, 'node.ok', {version})
    : answer(false, 'node.old', {version, least: leastNode, command: 'npm ci && npm start'})
}

const checks = {database, migrations, guard, disk, secret, backup, jobs, mail: mailCheck, clock, node}
type CheckName = keyof typeof checks

/** All checks with their answers in words. A check that cannot be made counts as failed. */
export async function doctor(deps: Deps, lang: Lang = 'th'): Promise<Check[]> {
  const t = translator(lang)
  const applicable = (Object.entries(checks) as [CheckName, Ask][]).filter(([name]) => name !== 'mail' || hasMail(deps))
  return Promise.all(
    applicable.map(async ([name, ask]) => {
      const {ok, message} = await ask(deps).catch((error: unknown) => {
        const {code, message: why} = error as {code?: string; message?: string}
        return answer(false, 'impossible', {why: code ?? why ?? ''})
      })
      return {name, ok, message: t(message.key, message.values)}
    }),
  )
}
