// Runs heavy work on files in a thread with a memory limit, one at a time.
import {flushCompileCache} from 'node:module'
import {parentPort, Worker, workerData} from 'node:worker_threads'
import {type Message, Refusal, type RefusalKind} from '#lib'
import {limits} from './limits.ts'

type Answer<Piece, Result> = {piece: Piece} | {result: Result} | {refused: {kind: RefusalKind; told: Message}}

/** `handed`: memory of the input that goes to the thread instead of being copied. */
type Bounds = {mostMs?: number | undefined; mostMb?: number; handed?: ArrayBuffer[]}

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
  {mostMs, mostMb = limits.workerMemoryMb, handed = []}: Bounds,
): Promise<Result> {
  const worker = new Worker(module, {
    workerData: input,
    transferList: handed,
    resourceLimits: {maxOldGenerationSizeMb: mostMb, maxYoungGenerationSizeMb: 12},
  })
  const {promise, resolve, reject} = Promise.withResolvers<Result>()
  worker.on('message', (answer: Answer<Piece, Result>) => {
    if ('piece' in answer) onPiece(answer.piece)
    else if ('result' in answer) resolve(answer.result)
    else reject(new Refusal(answer.refused.kind, answer.refused.told))
  })
  worker.on('error', (error: NodeJS.ErrnoException) => reject(isOutOfMemory(error) ? outOfMemory() : error))
  worker.on('exit', (code) => reject(new Error(`The worker ended with ${code} before it answered`)))
  const timer = mostMs === undefined ? undefined : setTimeout(() => reject(outOfMemory()), mostMs)
  return promise.finally(() => {
    clearTimeout(timer)
    return worker.terminate()
  })
}

const isOutOfMemory = (error: NodeJS.ErrnoException) => error.code === 'ERR_WORKER_OUT_OF_MEMORY'

const outOfMemory = () => new Refusal('too-large', {key: 'sheet.memory'})

/** Called by a worker's module: runs its task on the input it was started with. */
export async function answer<Input, Piece, Result>(
  task: (input: Input, send: (piece: Piece) => void) => Promise<Result>,
  handed: (result: Result) => ArrayBuffer[] = () => [],
): Promise<void> {
  if (!parentPort) throw new Error('answer() belongs into a worker')
  const port = parentPort
  // a thread is ended from outside, so it would take the types from its modules anew each time
  flushCompileCache()
  try {
    const result = await task(workerData, (piece) => port.postMessage({piece}))
    port.postMessage({result}, handed(result))
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    port.postMessage({refused: {kind: error.kind, told: error.reason}})
  }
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
