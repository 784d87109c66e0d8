// Runs heavy work on files in a thread with a memory limit, one at a time.
import {flushCompileCache} from 'node:module'
import {parentPort, Worker, workerData} from 'node:worker_threads'
import {type Message, Refusal, type RefusalKind} from '#lib'
import {limits} from './limits.ts'

type Answer<Piece, Result> = {piece: Piece} | {result: Result} | {refused: {kind: RefusalKind; told: Message}}

type Bounds = {
  mostMs?: number | undefined
  /** The longest time between two pieces. */
  mostSilentMs?: number
  mostMb?: number
  /** Buffers lie outside the heap that `mostMb` limits. */
  mostBufferMb?: number
  /** How long the thread waits for the next task of its module, which then need not load and warm up again. */
  idleMs?: number
  /** Memory of the input that goes to the thread instead of being copied. */
  handed?: ArrayBuffer[]
}

let last: Promise<unknown> = Promise.resolve()

/**
 * Runs a module that calls `answer` in a thread and returns its result; `onPiece` receives what it sends before that.
 * @throws Refusal as thrown by the task; too-large when the thread needs more memory or time than it may use
 */
export function inWorker<Input, Piece, Result>(
  module: URL,
  input: Input,
  onPiece: (piece: Piece) => void = () => {},
  bounds: Bounds = {},
): Promise<Result> {
  const mine = last.then(() => run<Input, Piece, Result>(module, input, onPiece, bounds))
  // without its result, which would stay in memory until the next file
  last = Promise.allSettled([mine]).then(() => {})
  return mine
}

function run<Input, Piece, Result>(
  module: URL,
  input: Input,
  onPiece: (piece: Piece) => void,
  {mostMs, mostSilentMs, mostMb = limits.workerMemoryMb, mostBufferMb, idleMs, handed = []}: Bounds,
): Promise<Result> {
  const waiting = takeIdle(module)
  waiting?.postMessage(input, handed)
  const resourceLimits = {maxOldGenerationSizeMb: mostMb, maxYoungGenerationSizeMb: 12}
  const worker = waiting ?? new Worker(module, {workerData: input, transferList: handed, resourceLimits})
  let hasAnswered = false
  const {promise, resolve, reject} = Promise.withResolvers<Result>()
  const giveUp = () => reject(outOfMemory())
  const timer = mostMs === undefined ? undefined : setTimeout(giveUp, mostMs)
  const silence = mostSilentMs === undefined ? undefined : setTimeout(giveUp, mostSilentMs)
  const watch = mostBufferMb === undefined ? undefined : watchBuffers(worker, mostBufferMb, giveUp)
  worker.on('message', (answer: Answer<Piece, Result>) => {
    silence?.refresh()
    if ('piece' in answer) onPiece(answer.piece)
    else if ('result' in answer) {
      hasAnswered = true
      resolve(answer.result)
    } else reject(new Refusal(answer.refused.kind, answer.refused.told))
  })
  worker.on('error', (error: NodeJS.ErrnoException) => reject(isOutOfMemory(error) ? outOfMemory() : error))
  worker.on('exit', (code) => reject(new Error(`The worker ended with ${code} before it answered`)))
  return promise.finally(() => {
    clearTimeout(timer)
    clearTimeout(silence)
    clearInterval(watch)
    return hasAnswered && idleMs ? leaveIdle(module, worker, idleMs) : worker.terminate()
  })
}

/** At most one thread waits, and it makes room for that of any other module. */
let idle: {href: string; worker: Worker; timer: NodeJS.Timeout} | null = null

function leaveIdle({href}: URL, worker: Worker, ms: number): void {
  const end = () => idle?.worker === worker && takeIdle(null)
  worker.removeAllListeners('message').on('error', end).unref()
  idle = {href, worker, timer: setTimeout(end, ms).unref()}
}

function takeIdle(module: URL | null): Worker | null {
  if (!idle) return null
  const {href, worker, timer} = idle
  idle = null
  clearTimeout(timer)
  if (href !== module?.href) {
    void worker.terminate()
    return null
  }
  worker.removeAllListeners('error').removeAllListeners('exit').ref()
  return worker
}

/** The statistics are answered even while the thread is busy. A thread that has ended answers none. */
const watchBuffers = (worker: Worker, mostMb: number, onTooMuch: () => void) =>
  setInterval(async () => {
    const used = await worker.getHeapStatistics().catch(() => null)
    if (used && used.external_memory > mostMb * 1024 * 1024) onTooMuch()
  }, 100)

const isOutOfMemory = (error: NodeJS.ErrnoException) => error.code === 'ERR_WORKER_OUT_OF_MEMORY'

const outOfMemory = () => new Refusal('too-large', {key: 'sheet.memory'})

/** Called by a worker's module: runs its task on the input it was started with, and on each that follows. */
export async function answer<Input, Piece, Result>(
  task: (input: Input, send: (piece: Piece) => void) => Promise<Result>,
  handed: (result: Result) => ArrayBuffer[] = () => [],
): Promise<void> {
  if (!parentPort) throw new Error('answer() belongs into a worker')
  const port = parentPort
  // a thread is ended from outside, so it would take the types from its modules anew each time
  flushCompileCache()
  async function serve(input: Input): Promise<void> {
    try {
      const result = await task(input, (piece) => port.postMessage({piece}))
      port.postMessage({result}, handed(result))
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      port.postMessage({refused: {kind: error.kind, told: error.reason}})
    }
  }
  await serve(workerData)
  port.on('message', serve)
}

const piece = 1000

/** Sends a long list from thread to thread in pieces, so that neither side holds a second copy of it. */
export function sendInPieces<Item>(send: (items: Item[]) => void): {add(item: Item): void; end(): void} {
  let items: Item[] = []
  const end = () => {
    if (items.length > 0) send(items)
    items = []
  }
  const add = (item: Item) => {
    items.push(item)
    if (items.length === piece) end()
  }
  return {add, end}
}
