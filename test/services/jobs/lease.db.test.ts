import test, {type ExecutionContext} from 'ava'
import {type Deps, openDatabase, transact, translator} from '#core'
import {newId} from '#lib'
import {
  formatJobFailure,
  type JobRunner,
  jobs,
  runJobs,
  scheduleJob,
  scheduleNightlyJobsNow,
  startJobs,
} from '#services/jobs'
import {depsWithDatabase, testDeps} from '../../support/app.ts'
import {freshDatabaseUrl} from '../../support/database.ts'
import {loadJobRow, withClockAnHourAhead} from '../../support/services/jobs.ts'

const kind = 'test.work'

const withRunner = (t: ExecutionContext, run: JobRunner) =>
  testDeps(t, {modules: [jobs, {name: 'test', jobs: {[kind]: run}}]})

const until = async (holds: () => unknown) => {
  while (!(await holds())) await new Promise((resolve) => setTimeout(resolve, 10))
}

/**
 * Simulates three processes that compete for thirty jobs in one database.
 * @returns The ids of the queued jobs and of the jobs that ran.
 */
async function threePrograms(t: ExecutionContext, before: (db: Deps['db']) => Promise<unknown>) {
  const url = await freshDatabaseUrl()
  const done: string[] = []
  const run: JobRunner = async (_, {id}) => {
    done.push(id)
    return {}
  }
  const programs = [1, 2, 3].map(() => {
    const db = openDatabase(url)
    t.teardown(() => db.destroy())
    return depsWithDatabase(db, {modules: [jobs, {name: 'test', jobs: {[kind]: run}}]})
  })
  const {db} = programs[0]!
  const planned = await Promise.all(Array.from({length: 30}, () => scheduleJob(db, {kind})))
  await before(db)
  await Promise.all(programs.map(runJobs))
  return {planned: planned.sort(), done: done.sort()}
}

test('each of thirty jobs runs exactly once when three processes compete for them', async (t) => {
  const {planned, done} = await threePrograms(t, async () => {})
  t.deepEqual(done, planned)
})

test('each of thirty jobs of a dead process is taken over by exactly one of three processes', async (t) => {
  const leaseUntil = new Date(Date.now() - 1000).toISOString()
  const {planned, done} = await threePrograms(t, (db) =>
    db.updateTable('job').set({state: 'running', leasedBy: newId(), leaseUntil, attempts: 1}).execute(),
  )
  t.deepEqual(done, planned)
})

test('a job whose process died is taken over only after its lease has expired', async (t) => {
  let runs = 0
  const deps = await withRunner(t, async () => ({run: ++runs}))
  const id = await scheduleJob(deps.db, {kind})
  const died = {state: 'running', leasedBy: id, attempts: 1} as const
  const leaseUntil = new Date(Date.now() + 60_000).toISOString()
  await deps.db
    .updateTable('job')
    .set({...died, leaseUntil})
    .execute()
  t.deepEqual(await runJobs(deps), [])
  t.deepEqual(await runJobs(withClockAnHourAhead(deps)), [{id, kind}])
  t.like(await loadJobRow(deps, id), {state: 'done', attempts: 2})
})

test('while an abandoned job runs again, the administrator is told that its previous attempt was interrupted', async (t) => {
  const deps: Deps = await withRunner(t, async (_, {id}) => ({
    cause: formatJobFailure(await loadJobRow(deps, id), translator('en')),
  }))
  const id = await scheduleJob(deps.db, {kind})
  const leaseUntil = new Date(Date.now() - 1000).toISOString()
  await deps.db.updateTable('job').set({state: 'running', leasedBy: id, leaseUntil, attempts: 1}).execute()
  await runJobs(deps)
  const {result, error} = await loadJobRow(deps, id)
  t.regex(String(result), /previous attempt was interrupted/)
  t.is(error, null)
})

test('a job that was interrupted three times fails with an interruption error, without another attempt', async (t) => {
  const deps = await withRunner(t, async () => t.fail() as never)
  const id = await scheduleJob(deps.db, {kind})
  const leaseUntil = new Date(Date.now() - 1000).toISOString()
  await deps.db.updateTable('job').set({state: 'running', leasedBy: id, leaseUntil, attempts: 3}).execute()
  await runJobs(deps)
  t.like(await loadJobRow(deps, id), {state: 'failed', error: '{"key":"job.error.interrupted"}'})
})

test('a process that has lost a job’s lease cannot complete the job, and its transaction is rolled back', async (t) => {
  const marked = {type: 'test.mark.made', subject: 'Mark', subjectId: 'mark'}
  const deps = await withRunner(t, async (p, run) => {
    await p.db.updateTable('job').set({leasedBy: newId()}).execute()
    await transact(p, run.caller, async (tx) => {
      tx.record(marked)
      await run.conclude(tx, {})
    })
    return {}
  })
  const id = await scheduleJob(deps.db, {kind})
  await runJobs(deps)
  t.deepEqual(await deps.db.selectFrom('event').select('type').execute(), [])
  t.is((await loadJobRow(deps, id)).state, 'running', 'it is the other program to say how it ends')
})

test('a job that completes inside its own transaction keeps that result instead of the runner’s return value', async (t) => {
  const deps = await withRunner(t, async (p, run) => {
    await transact(p, run.caller, (tx) => run.conclude(tx, {written: 1}))
    return {written: 2}
  })
  const id = await scheduleJob(deps.db, {kind})
  await runJobs(deps)
  t.like(await loadJobRow(deps, id), {state: 'done', result: '{"written":1}'})
})

test('a long-running job renews its lease', async (t) => {
  let end = () => {}
  const ended = new Promise<void>((resolve) => {
    end = resolve
  })
  const deps = await withRunner(t, async () => {
    await ended
    return {}
  })
  const running = startJobs(deps, {pollMs: 20, leaseMs: 3000})
  t.teardown(running.stop)
  const id = await scheduleJob(deps.db, {kind})
  await until(async () => (await loadJobRow(deps, id)).leaseUntil)
  const first = (await loadJobRow(deps, id)).leaseUntil
  await until(async () => ((await loadJobRow(deps, id)).leaseUntil ?? '') > (first ?? ''))
  end()
  await until(async () => (await loadJobRow(deps, id)).state === 'done')
  t.is((await loadJobRow(deps, id)).attempts, 1)
})

test('a process that shuts down aborts its running job and returns it to the queue', async (t) => {
  const deps = await withRunner(t, async (_, {signal}) => {
    await until(() => signal.aborted)
    return null
  })
  const running = startJobs(deps, {pollMs: 20})
  const id = await scheduleJob(deps.db, {kind})
  await until(async () => (await loadJobRow(deps, id)).state === 'running')
  await running.stop()
  t.like(await loadJobRow(deps, id), {state: 'waiting', attempts: 0, leasedBy: null})
})

test('each nightly job is queued once, however many processes are running', async (t) => {
  const deps = await testDeps(t, {modules: [jobs]})
  const programs = [startJobs(deps, {pollMs: 20}), startJobs(deps, {pollMs: 20})]
  const waiting = () => deps.db.selectFrom('job').select(['kind', 'runAt', 'slot']).execute()
  await until(async () => (await waiting()).length > 0)
  await Promise.all(programs.map((each) => each.stop()))
  const planned = await waiting()
  t.deepEqual(
    planned.map((job) => job.kind),
    ['jobs.forget'],
  )
  t.regex(planned[0]?.runAt ?? '', /T18:00:00\.000Z$/)
})

test('nightly jobs that are started early run in their usual order, without the backup', async (t) => {
  const kinds = ['backup.make', 'compliance.check-all', 'personnel.apply-orders']
  const runners = Object.fromEntries(kinds.map((each) => [each, async () => ({})]))
  const deps = await testDeps(t, {modules: [{name: 'test', jobs: runners}]})
  for (const each of kinds)
    await scheduleJob(deps.db, {kind: each, slot: `nightly ${each}`, runAt: withClockAnHourAhead(deps).clock.now()})
  await scheduleNightlyJobsNow(deps)
  t.deepEqual(
    (await runJobs(deps)).map((job) => job.kind),
    ['personnel.apply-orders', 'compliance.check-all'],
  )
})
