// Checks whether this installation is healthy, for the administrator's page and for the command line.
import {access, constants, rm, stat, statfs, writeFile} from 'node:fs/promises'
import {dirname, join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {
  type Config,
  cliCommand,
  type Deps,
  databaseVersion,
  hasTrigger,
  isNoColumn,
  isNoTable,
  pendingMigrations,
  translator,
  writtenFolders,
} from '#core'
import {addMs, dayMs, hourMs, type Message, newId} from '#lib'
import {firstInstant, lastBackup, makeBackupJob} from '#services/backup'
import {causeOf, causeText, jobsInTrouble, lastAttempt} from '#services/jobs'
import {hasMail, mailCheck} from '#services/mail'
import {bangkokDay, type Lang} from '#thai'
import {storedTime} from './clock.store.ts'
import {clockTrouble, lastEventTime} from './clock.ts'
import {hasSentMail, mailDueBefore} from './health.store.ts'

/** A `pending` check is about something that has not happened yet and is not overdue: neither OK nor a fault. */
export type Check = {name: string; ok: boolean; pending: boolean; message: string}

export const needsAttention = ({ok, pending}: Check): boolean => !ok && !pending

type Answer = {ok: boolean; pending?: boolean; message: Message | string}
export type HealthCheck = (deps: Deps, lang: Lang) => Promise<Answer>

const answer = (ok: boolean, key: string, values?: Message['values']): Answer => ({
  ok,
  message: values ? {key: `health.${key}`, values} : {key: `health.${key}`},
})

/**
 * `readers`: for each secret record, those who may read it. The administrator may be the accused, so the sentence is
 * the same for one record, for many, and for one that has yet to come.
 */
export function readersAnswer(readers: readonly {lastSignInAt?: string | null}[][], key: string): Answer {
  if (readers.every((some) => some.some(({lastSignInAt}) => lastSignInAt))) return answer(true, 'hasReaders')
  return {ok: false, pending: readers.every((some) => some.length > 0), message: {key}}
}

const database: HealthCheck = async ({db}) => answer(true, 'database.ok', {version: await databaseVersion(db)})

const migrateCommand = `${cliCommand} migrate`

const migrations: HealthCheck = async ({db}) => {
  const pending = await pendingMigrations(db)
  return pending.length === 0
    ? answer(true, 'migrations.ok')
    : {...answer(false, 'migrations.pending', {names: pending.join(', '), command: migrateCommand}), pending: true}
}

/**
 * On a server with a binary log only a privileged user may create triggers; without them the trail could be rewritten.
 */
const guard: HealthCheck = async ({db}) => {
  const guarded =
    (await hasTrigger(db, 'event', 'event_no_update')) && (await hasTrigger(db, 'event', 'event_no_delete'))
  const help = {command: migrateCommand, setting: 'MIGRATION_DATABASE_URL'}
  return guarded ? answer(true, 'guard.ok') : answer(false, 'guard.missing', help)
}

const leastFree = 1024 ** 3

const disk: HealthCheck = async ({config}) => {
  const {bavail, bsize} = await statfs(config.dataDir)
  const gigabytes = ((bavail * bsize) / 1024 ** 3).toFixed(1)
  const ok = bavail * bsize >= leastFree
  return answer(ok, ok ? 'disk.ok' : 'disk.low', {gigabytes, folder: config.dataDir})
}

const secret: HealthCheck = async ({config}) => {
  const {mode} = await stat(config.secretFile)
  const ok = process.platform === 'win32' || (mode & 0o077) === 0
  const file = config.secretFile
  return ok ? answer(true, 'secret.ok') : answer(false, 'secret.open', {file, command: `chmod 600 ${file}`})
}

const patience = 10 * 60_000

const jobs: HealthCheck = async ({db, clock}) => {
  const late = addMs(clock.now(), -patience)
  const dayAgo = addMs(clock.now(), -dayMs)
  const {overdue, failed} = await jobsInTrouble(db, {late, since: dayAgo})
  if (overdue > 0) return answer(false, 'jobs.overdue', {count: overdue})
  return failed > 0 ? answer(false, 'jobs.failed', {count: failed}) : answer(true, 'jobs.ok')
}

const folders: HealthCheck = async ({config}, lang) => {
  const troubles = await folderTroubles(config, lang)
  return troubles.length > 0 ? {ok: false, message: troubles.join(' · ')} : answer(true, 'folders.ok')
}

/** A command runs outside the server's sandbox and may write where that cannot, so the last job is asked too. */
async function nightlyFault({db}: Deps, folder: string, lang: Lang): Promise<Answer | null> {
  const job = await lastAttempt(db, makeBackupJob)
  const why = (await folderTrouble('BACKUP_DIR', folder, lang)) ?? (job && causeText(job, translator(lang)))
  if (why) return answer(false, 'backup.failed', {why})
  const {file} = JSON.parse(job?.result ?? '{}') as {file?: string}
  if (!file || dirname(file) !== folder) return null
  return (await stat(file).catch(() => null)) ? null : answer(false, 'backup.gone', {file})
}

const oldAfter = {nightly: 30 * hourMs, byHand: 8 * 24 * hourMs}

const backup: HealthCheck = async (deps, lang) => {
  const {db, clock} = deps
  const folder = deps.config.backupDir
  const fault = folder && (await nightlyFault(deps, folder, lang))
  if (fault) return fault
  const last = await lastBackup(db)
  const since = last ?? (await firstInstant(db)) ?? clock.now()
  const isOld = Date.parse(clock.now()) - Date.parse(since) > (folder ? oldAfter.nightly : oldAfter.byHand)
  // a backup of an earlier version's data leaves no event in it
  if (isOld && (await pendingMigrations(db)).length > 0) return {...answer(false, 'afterUpgrade'), pending: true}
  const how = {setting: 'BACKUP_DIR', command: `${cliCommand} backup FILE`}
  if (last) return answer(!isOld, isOld ? 'backup.old' : 'backup.ok', {...how, day: bangkokDay(last)})
  const none = folder
    ? answer(false, isOld ? 'backup.missed' : 'backup.soon', {folder})
    : answer(false, 'backup.none', how)
  return {...none, pending: !isOld}
}

/** That no mail was refused says nothing while none was tried. */
const mail: HealthCheck = async (deps) => {
  const found = await mailCheck(deps)
  if (!found.ok || !deps.config.mail) return found
  const late = addMs(deps.clock.now(), -3 * hourMs)
  if ((await mailDueBefore(deps.db, late)) > 0) return answer(false, 'mail.late')
  return (await hasSentMail(deps.db)) ? found : {...answer(false, 'mail.none'), pending: true}
}

const tolerated = 60_000

/** Even a little behind matters, because events are ordered by time. */
const clock: HealthCheck = async (deps) => {
  const trouble = clockTrouble()
  if (trouble) return {ok: false, message: trouble}
  const stored = await storedTime(deps.db)
  const last = stored === null ? await lastEventTime(deps.db) : Date.parse(stored)
  const now = deps.clock.now()
  const back = last !== null && last > Date.parse(now) + tolerated
  return answer(!back, back ? 'clock.back' : 'clock.ok', {now})
}

const node: HealthCheck = async () => {
  const path = process.execPath
  const isBundled = /node_modules[\\/]node-/.test(path)
  return answer(true, isBundled ? 'node.bundled' : 'node.own', {version: process.versions.node, path})
}

const checks = {database, migrations, guard, disk, secret, backup, jobs, mail, clock, node, folders}

/** All checks with their answers in words. A check that cannot be made counts as failed. */
export async function doctor(deps: Deps, lang: Lang = 'th'): Promise<Check[]> {
  const t = translator(lang)
  const all = [checks, ...deps.modules.map(({healthChecks = {}}) => healthChecks)].flatMap((some) =>
    Object.entries(some),
  )
  const applicable = all.filter(([name]) => name !== 'mail' || hasMail(deps))
  return Promise.all(
    applicable.map(async ([name, ask]) => {
      const {
        ok,
        pending = false,
        message,
      } = await ask(deps, lang).catch(async (error: unknown): Promise<Answer> => {
        const isOld = (isNoTable(error) || isNoColumn(error)) && (await pendingMigrations(deps.db)).length > 0
        if (isOld) return {...answer(false, 'afterUpgrade'), pending: true}
        const {code, message: why} = error as {code?: string; message?: string}
        return answer(false, 'impossible', {why: code ?? why ?? ''})
      })
      return {name, ok, pending, message: typeof message === 'string' ? message : t(message.key, message.values)}
    }),
  )
}

// Tries the folders that the program writes to. Permissions alone do not tell of a full disk or a share that is gone.

type Fault = NodeJS.ErrnoException

const isFile = async (path: string) => (await stat(path).catch(() => null))?.isFile()

/** A folder that is not there is made when it is needed, if the nearest one above it allows that. */
async function unlessMakeable(folder: string, error: Fault): Promise<void> {
  const above = dirname(folder)
  if (error.code !== 'ENOENT' || above === folder) throw error
  // Windows says ENOENT also where a file is in the way
  if ((await isFile(folder)) || (await isFile(above))) throw Object.assign(error, {code: 'ENOTDIR'})
  await access(above, constants.W_OK).catch((next) => unlessMakeable(above, next))
}

function tryWriting(folder: string): Promise<void> {
  const file = join(folder, `.mukda-${newId()}`)
  return writeFile(file, 'x', {flag: 'wx'})
    .finally(() => rm(file).catch(() => {}))
    .catch((error) => unlessMakeable(folder, error))
}

const patienceMs = 5000

/** A share that hangs holds one of Node's four threads for files with each attempt, so only one is made at a time. */
const underWay = new Map<string, Promise<string | null>>()

/** Why a folder cannot be written to; null if it can. */
async function folderTrouble(setting: string, folder: string, lang: Lang): Promise<string | null> {
  const attempt = underWay.getOrInsertComputed(folder, () =>
    tryWriting(folder)
      .then(
        () => null,
        (error: Fault) => error.code ?? error.name,
      )
      .finally(() => underWay.delete(folder)),
  )
  const code = await Promise.race([attempt, pause(patienceMs, 'ETIMEDOUT', {ref: false})])
  if (code === null) return null
  const t = translator(lang)
  const {key, values} = causeOf({code})
  return t('health.folders.unwritable', {setting, folder, why: t(key, values)})
}

/** One sentence for each folder that cannot be written to. */
export async function folderTroubles(config: Config, lang: Lang): Promise<string[]> {
  const found = await Promise.all(writtenFolders(config).map(([name, folder]) => folderTrouble(name, folder, lang)))
  return found.filter((line) => line !== null)
}
