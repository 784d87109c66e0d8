// Runs jobs: in a loop within the server's process, or all at once for a test or the command line.
import {type Deps, isAwaitingRestore, isMissingTableError} from '#core'
import {addMs, hasClockJumped, newId} from '#lib'
import {requeueJobsAfterClockSkew, scheduleJob} from './job.store.ts'
import {nextNightlyRunTime, nightlyJobKinds} from './job.ts'
import {collectJobRunners, type JobRunners, type JobWorker, runNextJob} from './run-job.ts'

const leaseMs = 60_000
const closingMs = 10_000

type Options = {pollMs?: number; leaseMs?: number}

export type JobLoop = {
  /** Takes no more jobs, asks the running one to stop and waits for it, ten seconds at most. */
  stop(): Promise<void>
  /** Looks for due jobs at once instead of within half a second. */
  nudge(): void
}

/** Starts doing jobs, one at a time, until stopped. */
export function startJobs(deps: Deps, {pollMs = 500, leaseMs: lease = leaseMs}: Options = {}): JobLoop {
  const closing = new AbortController()
  const worker: JobWorker = {holder: newId(), leaseMs: lease, closing: closing.signal}
  const bell = createInterruptibleSleep(closing.signal)
  const ended = loop(deps, worker, (times = 1) => bell.wait(pollMs * times))
  return {
    nudge: bell.ring,
    async stop() {
      closing.abort()
      bell.ring()
      await Promise.race([ended, new Promise((resolve) => setTimeout(resolve, closingMs).unref())])
    },
  }
}

async function loop(deps: Deps, worker: JobWorker, wait: (times?: number) => Promise<void>): Promise<void> {
  const runners = collectJobRunners(deps)
  let planned = false
  // Waits at start, so that the first requests are served before any job.
  await wait(4)
  while (!worker.closing.aborted) {
    try {
      if (hasClockJumped() || (await isAwaitingRestore(deps))) {
        planned = false
        await wait()
        continue
      }
      if (!planned) await scheduleNightlyJobs(deps, runners)
      planned = true
      const ran = await runNextJob(deps, runners, worker)
      if (ran) planned = !nightlyJobKinds.includes(ran.kind)
      else await wait()
    } catch (error) {
      // Tables may be missing while the setup page restores a backup.
      if (!isMissingTableError(error)) deps.log.error({err: error}, 'jobs')
      // Backs off, because an unreachable database would fill the log.
      await wait(10)
    }
  }
}

async function scheduleNightlyJobs(deps: Deps, runners: JobRunners): Promise<void> {
  await requeueJobsAfterClockSkew(deps.db)
  const runAt = nextNightlyRunTime(deps.clock.now())
  for (const kind of nightlyJobKinds)
    if (runners.has(kind)) await scheduleJob(deps.db, {kind, slot: `nightly ${kind}`, runAt})
}

/**
 * Schedules the nightly jobs to run now, in their usual order. The backup is skipped, because it would displace an
 * older backup.
 */
export async function scheduleNightlyJobsNow(deps: Deps): Promise<void> {
  const runners = collectJobRunners(deps)
  const kinds = nightlyJobKinds.filter((kind) => runners.has(kind) && kind !== 'backup.make')
  const now = deps.clock.now()
  for (const [at, kind] of kinds.entries())
    await scheduleJob(deps.db, {kind, slot: `nightly ${kind}`, runAt: addMs(now, at - kinds.length)})
}

/** Creates a sleep function that can be woken early by calling the returned `ring` function. */
function createInterruptibleSleep(closing: AbortSignal) {
  let answer = () => {}
  return {
    ring: () => answer(),
    wait: (ms: number) =>
      new Promise<void>((resolve) => {
        if (closing.aborted) return resolve()
        const timer = setTimeout(resolve, ms)
        answer = () => {
          clearTimeout(timer)
          resolve()
        }
      }),
  }
}

/** Runs every job that is due, one after another. Returns what was run. */
export async function runJobs(deps: Deps): Promise<{id: string; kind: string}[]> {
  const runners = collectJobRunners(deps)
  const worker: JobWorker = {holder: newId(), leaseMs, closing: new AbortController().signal}
  const ran: {id: string; kind: string}[] = []
  for (;;) {
    const one = await runNextJob(deps, runners, worker)
    if (!one) return ran
    ran.push(one)
  }
}
