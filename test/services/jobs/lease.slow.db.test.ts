import {spawn} from 'node:child_process'
import {once} from 'node:events'
import test from 'ava'
import {openDatabase, transact} from '#core'
import {type JobRunner, jobs, runJobs, scheduleJob} from '#services/jobs'
import {depsWithDatabase} from '../../support/app.ts'
import {freshDatabaseUrl} from '../../support/database.ts'
import {loadJobRow, withClockAnHourAhead} from '../../support/services/jobs.ts'

const kind = 'test.work'

test('a process killed during a job leaves no partial writes, and another process reruns the job', async (t) => {
  const url = await freshDatabaseUrl()
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  const run: JobRunner = async (p, {caller}) => {
    await transact(p, caller, async (tx) => tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: 'after'}))
    return {}
  }
  const deps = depsWithDatabase(db, {modules: [jobs, {name: 'test', jobs: {[kind]: run}}]})
  const id = await scheduleJob(db, {kind})
  const child = spawn(process.execPath, ['test/support/services/killed-job.ts', url], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  await once(child.stdout, 'data')
  t.is((await loadJobRow(deps, id)).state, 'running')
  child.kill('SIGKILL')
  await once(child, 'exit')
  t.deepEqual(await runJobs(withClockAnHourAhead(deps)), [{id, kind}])
  const marks = await db.selectFrom('event').select('subjectId').where('type', '=', 'test.mark.made').execute()
  t.deepEqual(marks, [{subjectId: 'after'}])
  t.like(await loadJobRow(deps, id), {state: 'done', attempts: 2})
})
