// Lets background jobs yield to HTTP requests, with which they share the main thread.
import {setTimeout as pause, setImmediate} from 'node:timers/promises'
import type {Middleware} from 'koa'

let inFlight = 0

export const inFlightRequestCounterMiddleware = (): Middleware =>
  async function countRequest(_ctx, next) {
    inFlight += 1
    try {
      await next()
    } finally {
      inFlight -= 1
    }
  }

/**
 * Creates a function that waits until no HTTP request is in progress. A background job awaits it between its steps. It
 * stops waiting `maxWaitMs` after its creation, so that a busy day or a slow upload cannot stall the job.
 */
export function createServerIdleWaiter(maxWaitMs: number): () => Promise<void> {
  const until = performance.now() + maxWaitMs
  return async () => {
    await setImmediate()
    while (inFlight > 0 && performance.now() < until) await pause(2)
  }
}
