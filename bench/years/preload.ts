// Preloaded into each measured process. It moves the clock to the office's day, and reports what the process used.
import {writeSync} from 'node:fs'
import {isMainThread} from 'node:worker_threads'
import {advanceClockSeconds} from '../../test/tools/simulation/clock.ts'
import {peakMegabytes} from '../people/usage.ts'

advanceClockSeconds(Number(process.env.BENCH_CLOCK_SHIFT_SECONDS))

function reportUsage(): void {
  const {user, system} = process.cpuUsage()
  // `resourceUsage().maxRSS` is not used, because it starts from the memory of the parent process.
  writeSync(3, JSON.stringify({processorMs: (user + system) / 1000, megabytes: peakMegabytes([process.pid])}))
}

if (isMainThread) process.once('exit', reportUsage)
