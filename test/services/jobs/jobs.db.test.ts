import test, {type ExecutionContext} from 'ava'
import {type Deps, type Module, transact} from '#core'
import {Refusal} from '#lib'
import {type JobRunner, jobs, loadJobProgress, runJobs, scheduleJob} from '#services/jobs'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

const withRunner = (t: ExecutionContext, run: JobRunner, more: Partial<Module> = {}) =>
  testDeps(t, {modules: [jobs, {name: 'test', jobs: {'test.work': run}, ...more}]})

const kind = 'test.work'

const jobRow = (deps: Deps, id: string) =>
  deps.db.selectFrom('job').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

const later = (deps: Deps, seconds: number): Deps => ({
  ...deps,
  clock: {...deps.clock, now: () => new Date(Date.now() + seconds * 1000).toISOString()},
})

test('a job queued in a transaction that is rolled back never runs', async (t) => {
  const deps = await withRunner(t, async () => t.fail() as never)
  const {caller} = await createTestPerson(deps)
  const work = transact(deps, caller, async ({db}) => {
    await scheduleJob(db, {kind})
    throw new Error('not this time')
  })
  await t.throwsAsync(work, {message: 'not this time'})
  t.deepEqual(await runJobs(deps), [])
})

test('a runner’s return value is stored, and the job is marked as done', async (t) => {
  const deps = await withRunner(t, async (_, {payload}) => ({doubled: Number(payload.count) * 2}))
  const id = await scheduleJob(deps.db, {kind, payload: {count: 21}})
  t.deepEqual(await runJobs(deps), [{id, kind}])
  const job = await jobRow(deps, id)
  t.like(job, {state: 'done', result: '{"doubled":42}', progress: 1000, attempts: 1, leasedBy: null})
})

test('a job does not run before its scheduled time, and a job without a runner stays queued', async (t) => {
  const deps = await withRunner(t, async () => ({}))
  await scheduleJob(deps.db, {kind: 'unknown.to-this-program'})
  const id = await scheduleJob(deps.db, {kind, runAt: new Date(Date.now() + 60_000).toISOString()})
  t.deepEqual(await runJobs(deps), [])
  t.deepEqual(await runJobs(later(deps, 61)), [{id, kind}])
})

test('jobs queued with the same `slot` key are merged into one at the earlier time, and the key can be reused once that job starts', async (t) => {
  const seen: string[] = []
  const deps = await withRunner(t, async (p, {id}) => {
    seen.push(id)
    if (seen.length === 1) t.not(await scheduleJob(p.db, {kind, slot: 'one'}), id)
    return {}
  })
  const first = await scheduleJob(deps.db, {kind, slot: 'one', runAt: new Date(Date.now() + 60_000).toISOString()})
  t.is(await scheduleJob(deps.db, {kind, slot: 'one'}), first)
  t.not(await scheduleJob(deps.db, {kind, slot: 'another', runAt: '2999-01-01T00:00:00.000Z'}), first)
  t.is((await runJobs(deps)).length, 2)
  t.is(seen.length, 2)
})

test('a Refusal fails the job with the refusal’s message, without a retry', async (t) => {
  const deps = await withRunner(t, async () => {
    throw new Refusal('conflict', {key: 'refusal.sentTwice'})
  })
  const id = await scheduleJob(deps.db, {kind})
  await runJobs(deps)
  t.like(await jobRow(deps, id), {state: 'failed', error: '{"key":"refusal.sentTwice"}', attempts: 1})
})

test('a job that throws an unexpected error is attempted three times with growing delays, and then fails', async (t) => {
  let tries = 0
  const deps = await withRunner(t, async () => {
    tries++
    throw new Error('broken')
  })
  const id = await scheduleJob(deps.db, {kind})
  await runJobs(deps)
  t.is((await jobRow(deps, id)).state, 'waiting')
  t.deepEqual(await runJobs(deps), [], 'not at once')
  await runJobs(later(deps, 40))
  await runJobs(later(deps, 200))
  t.is(tries, 3)
  const job = await jobRow(deps, id)
  t.like(job, {state: 'failed', attempts: 3})
  t.is(JSON.parse(job.error ?? '').key, 'job.error.fault')
})

test('a job runs as the requesting account, with that account’s current roles', async (t) => {
  const seen: unknown[] = []
  const deps = await withRunner(t, async (_, {caller}) => {
    seen.push(
      caller.actor.accountId,
      caller.actor.grants.map(({role}) => role),
      caller.ability.can('oversee', 'Job'),
    )
    return {}
  })
  const asker = await createTestPerson(deps, {roles: ['administrator']})
  await scheduleJob(deps.db, {kind, accountId: asker.accountId})
  await runJobs(deps)
  t.deepEqual(seen, [asker.accountId, ['administrator'], true])
  await deps.db.updateTable('roleGrant').set({revokedAt: deps.clock.now()}).execute()
  await scheduleJob(deps.db, {kind, accountId: asker.accountId})
  await runJobs(deps)
  t.deepEqual(seen.slice(3), [asker.accountId, [], false])
})

test('a job fails without running if its account has been closed', async (t) => {
  const deps = await withRunner(t, async () => t.fail() as never)
  const {accountId} = await createTestPerson(deps)
  const id = await scheduleJob(deps.db, {kind, accountId})
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).execute()
  await runJobs(deps)
  t.like(await jobRow(deps, id), {state: 'failed', error: '{"key":"job.error.accountClosed"}'})
})

test('jobs that finished more than 90 days ago are deleted with their payloads', async (t) => {
  const deps = await testDeps(t, {modules: [jobs]})
  const old = await scheduleJob(deps.db, {kind: 'gone', payload: {name: 'สมชาย'}})
  const recent = await scheduleJob(deps.db, {kind: 'gone'})
  const ended = (id: string, days: number) =>
    deps.db
      .updateTable('job')
      .set({state: 'done', finishedAt: new Date(Date.now() - days * 86_400_000).toISOString()})
      .where('id', '=', id)
      .execute()
  await ended(old, 91)
  await ended(recent, 89)
  await scheduleJob(deps.db, {kind: 'jobs.forget'})
  await runJobs(deps)
  const left = await deps.db.selectFrom('job').select('id').where('kind', '=', 'gone').execute()
  t.deepEqual(left, [{id: recent}])
})

test('a job’s status, progress and error can be looked up by id, regardless of who requested it', async (t) => {
  const seen: unknown[] = []
  const deps = await withRunner(t, async (p, {id, progress}) => {
    progress(0.4, {key: 'job.state.running'})
    seen.push(await loadJobProgress(p.db, id))
    throw new Refusal('conflict', {key: 'refusal.conflict'})
  })
  const id = await scheduleJob(deps.db, {kind})
  t.like(await loadJobProgress(deps.db, id), {state: 'waiting', percent: 0, said: null, error: null})
  await runJobs(deps)
  t.deepEqual(seen, [{state: 'running', percent: 40, said: {key: 'job.state.running'}, error: null}])
  t.like(await loadJobProgress(deps.db, id), {state: 'failed', error: {key: 'refusal.conflict'}})
  t.is(await loadJobProgress(deps.db, 'nobody knows it'), null)
})
