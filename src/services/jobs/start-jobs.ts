// Runs jobs: in a loop within the server's process, or all at once for a test or the command line.
import {type Deps, isNoTable, isRestoring} from '#core'
import {addMs, hasClockLeapt, newId} from '#lib'
import {planJob, reclaimFutureJobs} from './job.store.ts'
import {nextNight, nightly} from './job.ts'
import {type Runners, runNext, runnersOf, type Taker} from './run-job.ts'

const leaseMs = 60_000
const closingMs = 10_000

type Options = {pollMs?: number; leaseMs?: number}

export type Jobs = {
  /** Takes no more jobs, asks the running one to stop and waits for it, ten seconds at most. */
  stop(): Promise<void>
  /** Looks for due jobs at once instead of within half a second. */
  nudge(): void
}

/** Starts doing jobs, one at a time, until stopped. */
export function startJobs(deps: Deps, {pollMs = 500, leaseMs: lease = leaseMs}: Options = {}): Jobs {
  const closing = new AbortController()
  const taker: Taker = {holder: newId(), leaseMs: lease, closing: closing.signal}
  const bell = doorbell(closing.signal)
  const ended = loop(deps, taker, (times = 1) => bell.wait(pollMs * times))
  return {
    nudge: bell.ring,
    async stop() {
      closing.abort()
      bell.ring()
      await Promise.race([ended, new Promise((resolve) => setTimeout(resolve, closingMs).unref())])
    },
  }
}

async function loop(deps: Deps, taker: Taker, wait: (times?: number) => Promise<void>): Promise<void> {
  const runners = runnersOf(deps)
  let planned = false
  // Waits at start, so that the first requests are served before any job.
  await wait(4)
  while (!taker.closing.aborted) {
    try {
      if (hasClockLeapt() || (await isRestoring(deps.db))) {
        planned = false
        await wait()
        continue
      }
      if (!planned) await planNights(deps, runners)
      planned = true
      const ran = await runNext(deps, runners, taker)
      if (ran) planned = !nightly.includes(ran.kind)
      else await wait()
    } catch (error) {
      // Tables may be missing while the setup page restores a backup.
      if (!isNoTable(error)) deps.log.error({err: error}, 'jobs')
      // Backs off, because an unreachable database would fill the log.
      await wait(10)
    }
  }
}

async function planNights(deps: Deps, runners: Runners): Promise<void> {
  await reclaimFutureJobs(deps.db)
  const runAt = nextNight(deps.clock.now())
  for (const kind of nightly) if (runners.has(kind)) await planJob(deps.db, {kind, slot: `nightly ${kind}`, runAt})
}

/**
 * Schedules the nightly jobs to run now, in their usual order. The backup is skipped, because it would displace an
 * older backup.
 */
export async function planNightNow(deps: Deps): Promise<void> {
  const runners = runnersOf(deps)
  const kinds = nightly.filter((kind) => runners.has(kind) && kind !== 'backup.make')
  const now = deps.clock.now()
  for (const [at, kind] of kinds.entries())
    await planJob(deps.db, {kind, slot: `nightly ${kind}`, runAt: addMs(now, at - kinds.length)})
}

/** A sleep that `ring` ends early. */
function doorbell(closing: AbortSignal) {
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
  const runners = runnersOf(deps)
  const taker: Taker = {holder: newId(), leaseMs, closing: new AbortController().signal}
  const ran: {id: string; kind: string}[] = []
  for (;;) {
    const one = await runNext(deps, runners, taker)
    if (!one) return ran
    ran.push(one)
  }
}
