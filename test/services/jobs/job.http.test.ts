import test from 'ava'
import {transact} from '#core'
import {type JobRunner, jobs, runJobs, scheduleJob, startJobs} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

const kind = 'files.forget'
const runner = (run: JobRunner) => [jobs, {name: 'test', jobs: {[kind]: run}}]

const opened: JobRunner = async () => ({location: '/jobs', said: {key: 'job.lead'}, secret: 'ลับ'})

test('the user who requested a job sees its outcome and a link to its result', async (t) => {
  const deps = await testDeps(t, {modules: runner(opened)})
  const asker = await createTestPerson(deps)
  const client = (await serve(t, deps)).as(asker.cookie)
  const id = await scheduleJob(deps.db, {kind, accountId: asker.accountId})
  const before = await client.get(`/jobs/${id}`)
  t.is(before.status, 200)
  t.regex(before.text, /ดูความคืบหน้าล่าสุด/)
  t.regex(before.text, /hx-trigger="every 1s"/)
  await runJobs(deps)
  const after = await client.get(`/jobs/${id}`)
  t.notRegex(after.text, /ดูความคืบหน้าล่าสุด|hx-trigger="every/)
  t.regex(after.text, /href="\/jobs">เปิดดูผล/)
  t.like((await client.getJson(`/jobs/${id}`)).json(), {location: '/jobs', result: {secret: 'ลับ'}, percent: 100})
})

test('the administrator sees the type and status of any user’s job, but not its payload or result', async (t) => {
  const deps = await testDeps(t, {modules: runner(opened)})
  const asker = await createTestPerson(deps)
  const administrator = await createTestPerson(deps, {roles: ['administrator']})
  const client = (await serve(t, deps)).as(administrator.cookie)
  const id = await scheduleJob(deps.db, {kind, accountId: asker.accountId, payload: {name: 'ลับ'}})
  await runJobs(deps)
  const page = await client.getJson(`/jobs/${id}`)
  t.like(page.json(), {state: {word: 'done'}, result: null, location: null, said: null, mine: false})
  t.notRegex(page.text, /ลับ/)
  t.deepEqual((await client.getJson('/jobs')).json().items, [], 'the list is one’s own')
})

test('another user’s job gets the same 404 as a nonexistent job', async (t) => {
  const deps = await testDeps(t, {modules: runner(opened)})
  const asker = await createTestPerson(deps)
  const other = await createTestPerson(deps)
  const client = (await serve(t, deps)).as(other.cookie)
  const id = await scheduleJob(deps.db, {kind, accountId: asker.accountId})
  const hidden = await client.getJson(`/jobs/${id}`)
  const absent = await client.getJson('/jobs/01ARZ3NDEKTSV4RRFFQ69G5FAV')
  t.is(hidden.status, 404)
  t.is(hidden.text, absent.text)
})

test('the job list shows only the user’s own jobs, newest first, across pages', async (t) => {
  const deps = await testDeps(t, {modules: runner(opened)})
  const asker = await createTestPerson(deps)
  const other = await createTestPerson(deps)
  const client = (await serve(t, deps)).as(asker.cookie)
  await scheduleJob(deps.db, {kind, accountId: other.accountId})
  const ids: string[] = []
  for (let count = 0; count < 51; count++) ids.unshift(await scheduleJob(deps.db, {kind, accountId: asker.accountId}))
  const first = (await client.getJson('/jobs')).json()
  const second = (await client.getJson(first.pager.next)).json()
  const shown = [...first.items, ...second.items].map((item: {id: string}) => item.id)
  t.deepEqual(shown, ids)
  t.is(second.pager.next, null)
  t.is((await client.get('/jobs')).status, 200)
})

test('a job’s progress is visible while its transaction is still open', async (t) => {
  let told = () => {}
  let end = () => {}
  const halfWay = new Promise<void>((resolve) => {
    told = resolve
  })
  const ended = new Promise<void>((resolve) => {
    end = resolve
  })
  const deps = await testDeps(t, {
    modules: runner((p, {caller, progress}) =>
      transact(p, caller, async (tx) => {
        tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: 'mark'})
        progress(0.5, {key: 'job.mayLeave'})
        told()
        await ended
        return {}
      }),
    ),
  })
  const asker = await createTestPerson(deps)
  const client = (await serve(t, deps)).as(asker.cookie)
  const id = await scheduleJob(deps.db, {kind, accountId: asker.accountId})
  const running = startJobs(deps, {pollMs: 20})
  await halfWay
  const page = (await client.getJson(`/jobs/${id}`)).json()
  end()
  await running.stop()
  t.is(page.percent, 50)
  t.regex(page.progress.note, /ท่านออกจากหน้านี้ได้/)
})
