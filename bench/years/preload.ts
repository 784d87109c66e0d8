// Preloaded into each measured process. It moves the clock to the office's day, and reports what the process used.
import {writeSync} from 'node:fs'
import {isMainThread} from 'node:worker_threads'
import {advanceClockSeconds} from '../../test/simulation/clock.ts'

advanceClockSeconds(Number(process.env.BENCH_CLOCK_SHIFT_SECONDS))

if (isMainThread) process.once('exit', () => writeSync(3, JSON.stringify(process.resourceUsage())))
