// Begins a job, reports when it has written something, and then hangs until it is killed.
import {createDeps} from '#app/deps.ts'
import {readConfig, transact} from '#core'
import {type JobRunner, jobs, runJobs} from '#services/jobs'

const key = Buffer.alloc(32)

const neverEnds: JobRunner = (deps, {caller}) =>
  transact(deps, caller, async (tx) => {
    const row = {id: tx.now.replace(/\D/g, '').padEnd(26, '0'), accountId: null, at: tx.now, location: null}
    await tx.db.insertInto('submission').values(row).execute()
    tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: 'before'})
    process.stdout.write('in the middle\n')
    await new Promise((resolve) => setTimeout(resolve, 600_000))
    return {}
  })

const config = readConfig({DATABASE_URL: process.argv[2], LOG_LEVEL: 'error'})
const modules = [jobs, {name: 'test', jobs: {'test.work': neverEnds}}]
await runJobs(createDeps(config, modules, {keys: {field: key, index: key, file: key}}))
