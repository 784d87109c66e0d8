// Runs the nightly jobs without the backup, and prints the processor time of each job as JSON. With `--first`, the trail
// is sealed and every record is checked beforehand.
import {createDeps} from '#app/deps.ts'
import {modules} from '#app/modules.ts'
import {prepareDatabase} from '#app/prepare.ts'
import {readConfig} from '#core'
import {enableEarlyGarbageCollection, newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {scheduleNightlyJobsNow} from '#services/jobs'
import {collectJobRunners, runNextJob} from '#services/jobs/run-job.ts'
import {sealTrail} from '#services/seals'
import {createCpuTimeReader} from '../people/usage.ts'

const deps = createDeps(readConfig(process.env), modules)
await prepareDatabase(deps)
for (const module of modules) await module.start?.(deps)
enableEarlyGarbageCollection()
if (process.argv.includes('--first')) {
  await sealTrail(deps)
  await runComplianceCheck(deps, {full: true})
}

const databaseServerPids = process.argv.slice(2).map(Number).filter(Boolean)
const readProcessorMs = createCpuTimeReader([process.pid, ...databaseServerPids])
const runners = collectJobRunners(deps)
const worker = {holder: newId(), leaseMs: 600_000, closing: new AbortController().signal}
const msByJob: Record<string, number> = {}
await scheduleNightlyJobsNow(deps)
for (;;) {
  const before = readProcessorMs()
  const job = await runNextJob(deps, runners, worker)
  if (!job) break
  const {state, error} = await deps.db.selectFrom('job').selectAll().where('id', '=', job.id).executeTakeFirstOrThrow()
  if (state !== 'done') throw new Error(`The job ${job.kind} did not finish: ${error}`)
  msByJob[job.kind] = (msByJob[job.kind] ?? 0) + readProcessorMs() - before
}
for (const module of modules) await module.stop?.(deps)
await deps.db.destroy()
process.stdout.write(JSON.stringify(msByJob))
