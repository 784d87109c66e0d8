// Runs a fuzz target in a worker thread, which can be terminated if it hangs or uses too much memory.
import {mkdtemp, rm} from 'node:fs/promises'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {setTimeout} from 'node:timers/promises'
import {Worker} from 'node:worker_threads'
import type {SeededRandom} from './mutate.ts'

export const fuzzTargetNames = ['sheets', 'thai', 'files', 'backup', 'seal']

/**
 * The code under fuzzing. `make` generates an input, and `read` returns whether the input was accepted. Any exception
 * from `read` is a failure. Both may write to `folder`.
 */
export type FuzzTarget = {
  make(random: SeededRandom, folder: string): Buffer | Promise<Buffer>
  read(input: Buffer, random: SeededRandom, folder: string): boolean | Promise<boolean>
}

/**
 * Options for a fuzzing run, which tries consecutive seeds from `first`, and always at least one. Each input is written
 * to the file `saveAs` before it is read.
 */
export type FuzzRunOptions = {
  target: string
  first: number
  inputs?: number
  until?: number
  saveAs?: string | undefined
}

/**
 * Resource limits. `busyMs` is CPU time per input, so that a busy machine is not mistaken for a hang. `waitMs` catches
 * an input that waits forever.
 */
const caps = {heapMb: 256, bufferMb: 512, busyMs: 3000, waitMs: 120_000}

/** Fuzzes a target and stops at the first failure, whose seed is `first + inputs - 1`. */
export async function runFuzzer(run: FuzzRunOptions, lowered: Partial<typeof caps> = {}) {
  const {heapMb, bufferMb, busyMs, waitMs} = {...caps, ...lowered}
  const counts = new Int32Array(new SharedArrayBuffer(8))
  const folder = await mkdtemp(join(tmpdir(), 'mukda-fuzz-'))
  const worker = new Worker(new URL('fuzz.worker.ts', import.meta.url), {
    workerData: {...run, counts, folder},
    resourceLimits: {maxOldGenerationSizeMb: heapMb, stackSizeMb: 1},
  })
  const {promise, resolve} = Promise.withResolvers<string | null>()
  worker.on('message', () => resolve(null))
  worker.on('error', (error: Error) => resolve(error.stack ?? String(error)))
  worker.on('exit', () => resolve('Hang: the input was never answered'))
  let since = {input: 0, ms: 0, at: Date.now()}
  async function look() {
    if (Date.now() - since.at > waitMs) resolve('Hang: no answer')
    const [{user}, heap] = await Promise.all([worker.cpuUsage(), worker.getHeapStatistics()])
    if (heap.external_memory > bufferMb * 2 ** 20) resolve(`More than ${bufferMb} MB of buffers`)
    if (counts[0] !== since.input) since = {input: counts[0]!, ms: user / 1000, at: Date.now()}
    else if (since.input > 0 && user / 1000 - since.ms > busyMs) resolve(`Hang: busy for more than ${busyMs} ms`)
  }
  // A thread that is starting or has ended gives no statistics.
  const watchdog = setInterval(() => look().catch(() => {}), 100)
  const fault = await promise
  const [inputs = 0, accepted = 0] = counts
  clearInterval(watchdog)
  const place = fault?.startsWith('Hang: busy')
    ? await Promise.race([busyIn(worker).catch(() => ''), setTimeout(3000, '')])
    : ''
  await worker.terminate()
  await rm(folder, {recursive: true})
  return {inputs, accepted, fault: fault && fault + place}
}

/** Profiles the worker briefly, and returns the names of the functions that it is running. */
async function busyIn(worker: Worker): Promise<string> {
  const profile = await worker.startCpuProfile()
  await setTimeout(100)
  const {nodes}: {nodes: {callFrame: {functionName: string}}[]} = JSON.parse(await profile.stop())
  return ` in ${nodes.flatMap(({callFrame}) => callFrame.functionName || []).join(', ')}`
}
