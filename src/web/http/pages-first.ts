// Lets work in the background step aside for requests, with which it shares the program's one thread.
import {setTimeout as pause, setImmediate} from 'node:timers/promises'
import type {Middleware} from 'koa'

let underWay = 0

export const counted = (): Middleware =>
  async function countRequest(_ctx, next) {
    underWay += 1
    try {
      await next()
    } finally {
      underWay -= 1
    }
  }

/**
 * What to await between the small steps of a work: it goes on when no request is under way. All steps together wait for
 * `mostMs` at most, so that a busy day or a slow upload does not stop the work.
 */
export function pagesFirst(mostMs: number): () => Promise<void> {
  const until = performance.now() + mostMs
  return async () => {
    await setImmediate()
    while (underWay > 0 && performance.now() < until) await pause(2)
  }
}
