// Measures the preview and the job of each action on all officials: its processor time, and the longest time for which
// it holds the main thread. Usage: `node bench/bulk-actions.ts [officials] [part of a name]`
import {monitorEventLoopDelay} from 'node:perf_hooks'
import {setTimeout} from 'node:timers/promises'
import {newId} from '#lib'
import {applyBulkActionJob, bulkActionJob} from '#services/bulk-actions/bulk-action.actions.ts'
import {runNextJob} from '#services/jobs/run-job.ts'
import {serve} from '../test/support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../test/support/example.ts'
import {courseInput} from '../test/support/modules/development/development.ts'
import {openBulkAction} from '../test/support/pages/bulk-action.ts'
import {signedInClient} from '../test/support/people.ts'
import {enlargeOffice} from './copy-rows.ts'
import {reportBenchmark} from './ratio.ts'

const officials = Number(process.argv[2] ?? 5000)
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]

const deps = await createSeededTestDeps(t, exampleProvince)
await enlargeOffice(deps, officials)
const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
const copies = await deps.db.selectFrom('official').select('id').where('id', 'like', 'C%').execute()

function readThreadMs(): number {
  const {user, system} = process.threadCpuUsage()
  return (user + system) / 1000
}

/** The limit applies to the thread's processor time, because other programs lengthen a stall by the clock. */
async function measure<T>(name: string, work: () => Promise<T>): Promise<T> {
  const delay = monitorEventLoopDelay({resolution: 1})
  const start = readThreadMs()
  let [last, longest] = [start, 0]
  const timer = setInterval(() => {
    const now = readThreadMs()
    longest = Math.max(longest, now - last)
    last = now
  }, 1)
  delay.enable()
  const result = await work()
  await setTimeout(2)
  delay.disable()
  clearInterval(timer)
  const detail = `${(delay.max / 1e6).toFixed(0)} ms by the clock; ${(last - start).toFixed(0)} ms of processor time in all`
  reportBenchmark({name: `${name}, longest stall, ms`, ratio: longest, limit: 100, atLeast: false, detail})
  return result
}

const maxPlaces = 500
const course = {...courseInput({startsOn: '1/10/2569', endsOn: '2/10/2569'}), places: String(maxPlaces)}
const actions: [name: string, path: string, typed: Record<string, string>, count?: number][] = [
  ['order', '/personnel/orders', {kind: 'promote', effectiveOn: '1/2/2570', subject: 'เลื่อนข้าราชการ'}],
  ['decoration', '/duties/decorations', {basis: 'order'}],
  ['course', '/duties/development/courses', {...course, courseId: 'new', result: 'passed', cost: '0'}, maxPlaces],
  ['correction', '/personnel/officials', {field: 'education', text: 'ปริญญาเอก', reason: 'ตามหนังสือ'}],
  ['affiliation', '/personnel/officials', {field: 'payer', text: 'คลังเขต', manner: 'correction', reason: 'ตามหนังสือ'}],
]

/** Leaves out the jobs that follow any change of a file, such as the compliance check. */
const runActionJob = () =>
  runNextJob(deps, new Map([[bulkActionJob, applyBulkActionJob]]), {
    holder: newId(),
    leaseMs: 600_000,
    closing: new AbortController().signal,
  })

for (const [name, path, typed, count] of actions.filter(([name]) => name.includes(process.argv[3] ?? ''))) {
  const ids = copies.slice(0, count).map(({id}) => id)
  // A first preview of a few rows loads the code and the templates.
  const opened = await (await openBulkAction(hr, `${path}/selection`, ids.slice(0, 20))).preview(typed)
  const page = await measure(`${name} of ${ids.length}, preview`, () => opened.preview({ids: ids.join()}))
  if (!page.canConfirm) throw new Error(`${name} cannot be confirmed: ${page.text.slice(0, 500)}`)
  const {location} = await page.confirm()
  if (!location?.startsWith('/jobs/')) throw new Error(`${name} has not started a job`)
  await measure(`${name} of ${ids.length}, job`, runActionJob)
  const {state} = await deps.db
    .selectFrom('job')
    .select('state')
    .where('id', '=', location.slice('/jobs/'.length))
    .executeTakeFirstOrThrow()
  if (state !== 'done') throw new Error(`The job of ${name} is ${state}`)
}
for (const close of teardowns.reverse()) await close()
