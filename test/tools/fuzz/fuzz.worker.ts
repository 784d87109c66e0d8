// The worker thread of `runFuzzer`. Its counters are in shared memory, so the failing input can still be identified
// after the thread has died.
import {writeFileSync} from 'node:fs'
import {flushCompileCache} from 'node:module'
import {parentPort, workerData} from 'node:worker_threads'
import {createSeededRandom} from './mutate.ts'
import type {FuzzRunOptions, FuzzTarget} from './watch.ts'

const run: FuzzRunOptions & {counts: Int32Array; folder: string} = workerData
const {first, inputs = Infinity, until = Infinity, saveAs, counts, folder} = run
const {target}: {target: FuzzTarget} = await import(
  URL.canParse(run.target) ? run.target : `./targets/${run.target}.ts`
)
// Saves the compile cache now, because the thread is terminated from outside and would otherwise recompile its modules
// on every run.
flushCompileCache()

do {
  const random = createSeededRandom(first + Atomics.add(counts, 0, 1))
  const input = await target.make(random, folder)
  if (saveAs) writeFileSync(saveAs, input)
  if (await target.read(input, random, folder)) Atomics.add(counts, 1, 1)
} while (counts[0]! < inputs && Date.now() < until)
parentPort?.postMessage('done')
