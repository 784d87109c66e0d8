import {existsSync, statfsSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {type Deps, findLocalDatabaseDataFolder, transact} from '#core'
import {systemClock} from '#lib'
import {recordBackup} from '#services/backup'
import {files} from '#services/files'
import {health, needsAttention, runHealthChecks} from '#services/health'
import {jobs, scheduleJob} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {onServer} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'
import {isWindows, tempFolder} from '../../support/system/folder.ts'

async function open(t: ExecutionContext): Promise<Deps> {
  const deps = await testDeps(t, {modules: [health, jobs, files]})
  const dataDir = tempFolder(t)
  const secretFile = join(dataDir, 'secret')
  writeFileSync(secretFile, 'x', {mode: 0o600})
  return {...deps, config: {...deps.config, dataDir, secretFile, databaseUrl: `sqlite:${dataDir}/mukda.db`}}
}

const wrongOf = async (deps: Deps) => (await runHealthChecks(deps)).filter(needsAttention).map(({name}) => name)

test('a new installation passes all health checks, and reports its database engine and version', async (t) => {
  const deps = await open(t)
  const checks = await runHealthChecks(deps)
  t.deepEqual(await wrongOf(deps), [])
  t.regex(checks.find(({name}) => name === 'database')?.message ?? '', /(MariaDB|MySQL|SQLite) \d+\.\d+/)
})

test('the health checks detect a world-readable key file, a missing data folder and overdue jobs', async (t) => {
  const deps = await open(t)
  writeFileSync(join(deps.config.dataDir, 'open'), 'x', {mode: 0o644})
  const open644 = {...deps, config: {...deps.config, secretFile: join(deps.config.dataDir, 'open')}}
  t.deepEqual(await wrongOf(open644), isWindows ? [] : ['secret'])
  t.deepEqual(await wrongOf({...deps, config: {...deps.config, dataDir: '/nonexistent'}}), ['disk'])
  await scheduleJob(deps.db, {kind: 'files.forget', runAt: new Date(Date.now() - 3_600_000).toISOString()})
  t.deepEqual(await wrongOf(deps), ['jobs'])
})

test('the health checks detect a clock that is earlier than the latest audit trail event', async (t) => {
  const deps = await open(t)
  const {caller} = await createTestPerson(deps)
  await transact(deps, caller, async (tx) => tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: '1'}))
  const yesterday = {...deps, clock: {...deps.clock, now: () => new Date(Date.now() - 86_400_000).toISOString()}}
  t.deepEqual(await wrongOf(yesterday), ['clock'])
})

test('the health checks detect a missing append-only trigger on the audit trail', async (t) => {
  const deps = await open(t)
  await sql`drop trigger event_no_delete`.execute(deps.db)
  t.teardown(async () => {
    const refuse = process.env.TEST_DATABASE_SERVER
      ? `signal sqlstate '45000' set message_text = 'event is append-only'`
      : `begin select raise(abort, 'event is append-only'); end`
    await sql.raw(`create trigger event_no_delete before delete on event for each row ${refuse}`).execute(deps.db)
  })
  t.deepEqual(await wrongOf(deps), ['guard'])
})

test('/health shows details to the administrator, only a status to a client without a session, and 403 to other users', async (t) => {
  const deps = await open(t)
  const administrator = await createTestPerson(deps, {roles: ['administrator']})
  const head = await createTestPerson(deps, {roles: ['hr-head']})
  await scheduleJob(deps.db, {kind: 'files.forget', payload: {name: 'ลับ'}, accountId: head.accountId})
  const client = await serve(t, deps)
  t.deepEqual((await client.getJson('/health')).json(), {status: 'ok'})
  t.is((await client.as(head.cookie).get('/health')).status, 403)
  const page = await client.as(administrator.cookie).getJson('/health')
  t.notRegex(page.text, /ลับ/)
  t.like(page.json(), {ok: true, jobs: [{title: 'ลบไฟล์ที่พ้นกำหนดเก็บ', state: {word: 'waiting'}}]})
  t.true(page.json().tables.some(({table}: {table: string}) => table === 'account'))
  for (const lang of ['th', 'en']) t.is((await client.as(administrator.cookie).get(`/health?lang=${lang}`)).status, 200)
})

test('the administrator’s confirmation of the server clock must give the server’s current date, and records no event unless the clock has jumped', async (t) => {
  const deps = await open(t)
  const admin = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  t.is((await admin.post('/health/clock', {day: '1/1/2560'})).status, 422)
  t.is((await admin.post('/health/clock', {day: systemClock().today()})).status, 303)
  t.deepEqual(await deps.db.selectFrom('event').select('id').where('subject', '=', 'Health').execute(), [])
})

const checkNamed = async (deps: Deps, name: string) =>
  (await runHealthChecks(deps, 'en')).find((check) => check.name === name)!

test('the health check warns if backups are on the same disk as the database, and fails if the backup disk is nearly full', async (t) => {
  const deps = await open(t)
  const {dataDir} = deps.config
  const {cookie, caller} = await createTestPerson(deps, {roles: ['administrator']})
  t.like(await checkNamed(deps, 'backupDisk'), {ok: true, caveat: 'unchecked'})
  deps.config.backupDir = join(dataDir, 'not', 'created', 'yet')
  t.like(await checkNamed(deps, 'backupDisk'), {ok: true, caveat: 'warning'})
  const page = await (await serve(t, deps)).as(cookie).get('/health?lang=en')
  t.regex(page.text, /read the warning.*Warning.*same disk as the database/s)
  if (existsSync('/dev/shm')) {
    deps.config.databaseUrl = 'sqlite:/dev/shm/mukda.db'
    t.like(await checkNamed(deps, 'backupDisk'), {ok: true, caveat: null})
  }
  const {bavail, bsize} = statfsSync(dataDir)
  await recordBackup(deps, caller, {
    file: 'large.backup',
    bytes: bavail * bsize,
    records: 1,
    attachments: 0,
    madeAt: '',
  })
  t.deepEqual(await wrongOf(deps), ['backupDisk'])
})

onServer(test)(
  '`findLocalDatabaseDataFolder` returns the data directory of a database server that runs on the same machine',
  async (t) => {
    const folder = await findLocalDatabaseDataFolder((await open(t)).db)
    t.true(existsSync(join(folder ?? '', 'ibdata1')))
  },
)

test('on Windows, the health check reports the key file’s permissions as not checked', async (t) => {
  const deps = await open(t)
  const {platform} = process
  if (!isWindows) t.like(await checkNamed(deps, 'secret'), {caveat: null, message: 'Only Mukda can read this file'})
  Object.defineProperty(process, 'platform', {value: 'win32'})
  const check = await checkNamed(deps, 'secret').finally(() =>
    Object.defineProperty(process, 'platform', {value: platform}),
  )
  t.regex(check.message, /^This check is not available on Windows/)
  t.like(check, {ok: true, caveat: 'unchecked'})
})
