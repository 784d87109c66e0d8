// Runs heavy work on files in a thread with a memory limit. A queue runs one task at a time.
import {flushCompileCache} from 'node:module'
import {parentPort, Worker, workerData} from 'node:worker_threads'
import {type Message, Refusal, type RefusalKind} from '#lib'
import {sheetLimits} from './limits.ts'

type WorkerMessage<Piece, Result> = {piece: Piece} | {result: Result} | {refused: {kind: RefusalKind; told: Message}}

type WorkerLimits = {
  maxMs?: number | undefined
  /** The maximum time allowed between two messages from the worker. */
  maxSilentMs?: number
  maxMb?: number
  /** The memory limit for buffers, which are outside the heap that `maxMb` limits. */
  maxBufferMb?: number
  /** How long to keep the thread alive for another task of the same module, which then avoids the start-up cost. */
  idleMs?: number
  /** Input buffers that are transferred to the thread instead of being copied. */
  handed?: ArrayBuffer[]
}

/** No task is silent for this long unless it hangs, and a task that hangs would hold up all later tasks. */
const defaultMaxSilentMs = 15 * 60_000

/** `idle` is the single worker kept for reuse. It is terminated when a task for another module arrives. */
type Queue = {last: Promise<unknown>; idle: {href: string; worker: Worker; timer: NodeJS.Timeout} | null}

/** Creates a function like `runInWorker` with a queue of its own, for tasks that must not wait for other work. */
export function createWorkerQueue() {
  const queue: Queue = {last: Promise.resolve(), idle: null}
  return <Input, Piece, Result>(
    module: URL,
    input: Input,
    onPiece: (piece: Piece) => void = () => {},
    bounds: WorkerLimits = {},
  ): Promise<Result> => {
    const mine = queue.last.then(() => run<Input, Piece, Result>(queue, module, input, onPiece, bounds))
    // Drop the result from the queue's promise, or it would stay in memory until the next task.
    queue.last = Promise.allSettled([mine]).then(() => {})
    return mine
  }
}

/**
 * Runs a task in a worker thread whose module calls `serveWorkerTasks`, and returns the result. `onPiece` receives
 * intermediate messages.
 * @throws Refusal as thrown by the task; too-large if the thread exceeds its memory or time limit
 */
export const runInWorker = createWorkerQueue()

function run<Input, Piece, Result>(
  queue: Queue,
  module: URL,
  input: Input,
  onPiece: (piece: Piece) => void,
  {
    maxMs,
    maxSilentMs = defaultMaxSilentMs,
    maxMb = sheetLimits.workerMemoryMb,
    maxBufferMb,
    idleMs,
    handed = [],
  }: WorkerLimits,
): Promise<Result> {
  const waiting = takeIdle(queue, module)
  waiting?.postMessage(input, handed)
  const resourceLimits = {maxOldGenerationSizeMb: maxMb, maxYoungGenerationSizeMb: 12}
  const worker = waiting ?? new Worker(module, {workerData: input, transferList: handed, resourceLimits})
  let hasAnswered = false
  const {promise, resolve, reject} = Promise.withResolvers<Result>()
  const giveUp = () => reject(outOfMemory())
  const timer = maxMs === undefined ? undefined : setTimeout(giveUp, maxMs)
  const silence = setTimeout(giveUp, maxSilentMs)
  const watch = maxBufferMb === undefined ? undefined : watchBuffers(worker, maxBufferMb, giveUp)
  function receive(piece: Piece): void {
    try {
      onPiece(piece)
    } catch (error) {
      reject(error)
    }
  }
  worker.on('message', (answer: WorkerMessage<Piece, Result>) => {
    silence.refresh()
    if ('piece' in answer) receive(answer.piece)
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
    return hasAnswered && idleMs ? leaveIdle(queue, module, worker, idleMs) : worker.terminate()
  })
}

function leaveIdle(queue: Queue, {href}: URL, worker: Worker, ms: number): void {
  const end = () => queue.idle?.worker === worker && takeIdle(queue, null)
  worker.removeAllListeners('message').on('error', end).unref()
  queue.idle = {href, worker, timer: setTimeout(end, ms).unref()}
}

function takeIdle(queue: Queue, module: URL | null): Worker | null {
  if (!queue.idle) return null
  const {href, worker, timer} = queue.idle
  queue.idle = null
  clearTimeout(timer)
  if (href !== module?.href) {
    void worker.terminate()
    return null
  }
  worker.removeAllListeners('error').removeAllListeners('exit').ref()
  return worker
}

/**
 * Polls a worker's buffer memory and calls `onTooMuch` above the limit. The statistics are available while the thread
 * is busy, but not after it has ended.
 */
const watchBuffers = (worker: Worker, maxMb: number, onTooMuch: () => void) =>
  setInterval(async () => {
    const used = await worker.getHeapStatistics().catch(() => null)
    if (used && used.external_memory > maxMb * 1024 * 1024) onTooMuch()
  }, 100)

const isOutOfMemory = (error: NodeJS.ErrnoException) => error.code === 'ERR_WORKER_OUT_OF_MEMORY'

const outOfMemory = () => new Refusal('too-large', {key: 'sheet.memory'})

/** The entry point of a worker module. Runs `task` on the worker's initial input, and on each input sent later. */
export async function serveWorkerTasks<Input, Piece, Result>(
  task: (input: Input, send: (piece: Piece) => void) => Promise<Result>,
  handed: (result: Result) => ArrayBuffer[] = () => [],
): Promise<void> {
  if (!parentPort) throw new Error('serveWorkerTasks must be called in a worker thread')
  const port = parentPort
  // Save the compile cache now. The thread is terminated from outside, so Node.js would otherwise strip its modules'
  // types again at every start.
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

const itemsPerMessage = 1000

/** Sends a long list from thread to thread in pieces, so that neither side holds a second copy of it. */
export function createBatchedSender<Item>(send: (items: Item[]) => void): {add(item: Item): void; end(): void} {
  let items: Item[] = []
  const end = () => {
    if (items.length > 0) send(items)
    items = []
  }
  const add = (item: Item) => {
    items.push(item)
    if (items.length === itemsPerMessage) end()
  }
  return {add, end}
}
