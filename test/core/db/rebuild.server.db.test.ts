import {setTimeout as pause} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {
  assertSchemaComplete,
  DatabaseNotEmptyError,
  isRestoring,
  listAppliedMigrations,
  migrate,
  openDatabase,
  readSchemaLines,
  rebuildDatabase,
} from '#core'
import {clearRestoreInProgressFlag, setRestoreInProgressFlag, withMigrationLease} from '#core/db/migration-lease.ts'
import {runMigrations} from '#core/db/migrator.ts'
import {scheduleJob, startJobs} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {emptyDatabaseUrl, onServer} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'

async function empty(t: ExecutionContext) {
  const db = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => db.destroy())
  return db
}

test('an interrupted restore blocks migration, and only one of two concurrent retries runs', async (t) => {
  t.timeout(120_000)
  const db = await empty(t)
  async function* pieces(id: number, breaks: boolean) {
    await sql`create table copied (id integer primary key)`.execute(db)
    yield {table: 'copied', rows: [{id}]}
    if (breaks) throw new Error('power cut')
  }
  const restore = (id: number, breaks = false) =>
    rebuildDatabase(
      db,
      {migrations: ['0001-trail'], pieces: pieces(id, breaks)},
      async () => (await readSchemaLines(db)).length === 0,
    )
  const copied = async () => (await sql`select id from copied`.execute(db)).rows
  await t.throwsAsync(restore(1, true), {message: 'power cut'})
  t.deepEqual(await copied(), [{id: 1}])
  await t.throwsAsync(migrate(db), {message: /restore FILE/})

  const ends = await Promise.allSettled([restore(2), restore(2)])
  t.deepEqual(
    ends.flatMap((end) => (end.status === 'rejected' ? end.reason instanceof DatabaseNotEmptyError : [])),
    [true],
  )
  t.deepEqual(await copied(), [{id: 2}])
  t.false(await isRestoring(db))
  await assertSchemaComplete(db)
})

test('if the database stops being empty just as a restore begins, the restore aborts without deleting data or leaving its in-progress marker', async (t) => {
  const deps = await testDeps(t)
  await createTestPerson(deps)
  for (const answers of [[false], [true, false], [true, true, false]]) {
    await t.throwsAsync(
      rebuildDatabase(deps.db, null, async () => answers.shift() ?? true),
      {instanceOf: DatabaseNotEmptyError},
    )
    t.false(await isRestoring(deps.db))
    t.is((await deps.db.selectFrom('account').select('id').execute()).length, 1)
  }
})

test('during a restore the server returns 503 and runs no jobs, and it resumes afterwards', async (t) => {
  const deps = await testDeps(t)
  const {db} = deps
  const nobody = await serve(t, deps, {watchesRestore: true})
  t.is((await nobody.get('/setup')).status, 200)
  await setRestoreInProgressFlag(db)
  t.teardown(async () => void (await clearRestoreInProgressFlag(db)))
  const client = nobody.as((await createTestPerson(deps)).cookie)
  await scheduleJob(db, {kind: 'jobs.forget', slot: 'test'})
  const jobs = startJobs(deps, {pollMs: 5})
  t.teardown(jobs.stop)
  const begun = async () => (await db.selectFrom('job').select('id').where('attempts', '>', 0).execute()).length
  for (const answer of [await client.get('/account'), await nobody.post('/setup'), await nobody.get('/tell')]) {
    t.is(answer.status, 503)
    t.regex(answer.text, /กำลังกู้คืนข้อมูลสำรอง/)
  }
  t.like(await nobody.get('/health'), {status: 503, text: '{"status":"restoring"}'})
  await pause(100)
  t.is(await begun(), 0)

  await clearRestoreInProgressFlag(db)
  t.is((await client.get('/account')).status, 200)
  while ((await begun()) === 0) await pause(10)
})

test('the migration lease is renewed during a long step', async (t) => {
  const db = await empty(t)
  const until = async () => (await sql<{until: string}>`select until from migration_lease`.execute(db)).rows[0]?.until
  const step = async () => {
    const first = await until()
    for (let tries = 0; tries < 500 && (await until()) === first; tries++) await pause(10)
    t.not(await until(), first)
  }
  await withMigrationLease(db, step, {leaseMs: 120})
  t.is(await until(), undefined)
})

onServer(test)(
  'a second process takes over an expired migration lease, and the process that held it stops migrating',
  async (t) => {
    const db = await empty(t)
    await withMigrationLease(db, async (renew) => {
      await sql`update migration_lease set until = '2000-01-01'`.execute(db)
      await withMigrationLease(db, () => t.throwsAsync(runMigrations(db, renew), {message: /taken over/}))
    })
    t.deepEqual(await listAppliedMigrations(db), [])
  },
)
