// Runs slow queries of the embedded database in another thread, so that one long count does not hold up every page.
import {Worker} from 'node:worker_threads'

export type WorkerQuery = {text: string; values: readonly unknown[]}
export type WorkerQueryResult = {rows: unknown[][]; ms: number}
/**
 * A query error sent from the worker as a plain object. An `Error` loses its custom fields between threads, and callers
 * need the codes.
 */
export type WorkerQueryFailure = {failure: {message: string; code?: string; errcode?: number}}

/**
 * Creates a client for the worker thread that runs slow queries. The thread starts with the first query and answers
 * queries in order.
 */
export function createQueryWorkerClient(file: string) {
  const waiting: PromiseWithResolvers<WorkerQueryResult>[] = []
  let worker: Worker | undefined

  function start(): Worker {
    const started = new Worker(new URL('./reading.worker.ts', import.meta.url), {
      workerData: file,
      resourceLimits: {maxYoungGenerationSizeMb: 2},
    })
    let cause: unknown
    started.on('message', (answer: WorkerQueryResult | WorkerQueryFailure) => {
      const asker = waiting.shift()
      if (waiting.length === 0) started.unref()
      if ('rows' in answer) asker?.resolve(answer)
      else asker?.reject(Object.assign(new Error(answer.failure.message), answer.failure))
    })
    started.on('error', (error) => {
      cause = error
    })
    started.on('exit', () => {
      worker = undefined
      for (const {reject} of waiting.splice(0)) reject(cause ?? new Error('The database was closed'))
    })
    return started
  }

  return {
    ask(question: WorkerQuery): Promise<WorkerQueryResult> {
      worker ??= start()
      worker.postMessage(question)
      worker.ref()
      const answer = Promise.withResolvers<WorkerQueryResult>()
      waiting.push(answer)
      return answer.promise
    },
    close: async (): Promise<void> => void (await worker?.terminate()),
  }
}
