// Past its capacity the program says 'busy' soon, rather than let everybody wait. Only reading waits in the queue, so
// that what somebody has typed is still saved.

import {setImmediate as nextTurn, setTimeout as pause} from 'node:timers/promises'
import type {Middleware} from 'koa'
import {failoverMs} from '#core'
import {Refusal} from '#lib'
import {followsChange} from './rendering/flash.ts'

const overloadLimits = {
  /** Requests that begin together; between two batches the program looks for new requests. */
  batch: 4,
  /** More than this only wait for the database. */
  underWay: 24,
  waitMs: 1500,
}

/** So that neither a steady stream of new requests nor long work between the turns holds up those that wait. */
const mostTakingInMs = 150

/** The time to serve those who came while the database was held up. */
const catchingUpMs = 5000

type Waiting = PromiseWithResolvers<void> & {since: number}

const leaving = new WeakMap<object, () => void>()

/** For a request that will wait long for another thread: it then takes no other reader's turn. */
export const leaveQueue = (ctx: object): void => leaving.get(ctx)?.()

/** @param isHeldUp whether the database is getting over a failure. That is no overload, so readers wait for it. */
export function shedLoad(limits = overloadLimits, isHeldUp = () => false): Middleware {
  const queue: Waiting[] = []
  let arrived = 0
  let underWay = 0
  let isServing = false
  let patientUntil = 0

  /** Node accepts one connection in a turn of its loop. Those it has not accepted would wait where no clock sees them. */
  async function takeInArrivals(): Promise<void> {
    const until = performance.now() + mostTakingInMs
    for (let before = -1; before !== arrived && performance.now() < until; ) {
      before = arrived
      await nextTurn()
      await nextTurn()
    }
  }

  async function serveQueue(): Promise<void> {
    isServing = true
    while (queue.length > 0) {
      await takeInArrivals()
      const room = Math.min(limits.batch, limits.underWay - underWay)
      if (room === 0 && isHeldUp()) patientUntil = performance.now() + catchingUpMs
      const waitMs = performance.now() < patientUntil ? failoverMs : limits.waitMs
      // one long step, such as loading code, is no overload: nobody is refused whose turn has come
      while (queue.length > 2 * room && performance.now() - (queue[0]?.since ?? 0) > waitMs)
        queue.shift()?.reject(new Refusal('busy', {key: 'refusal.overloaded'}))
      for (const {resolve} of queue.splice(0, room)) {
        underWay += 1
        resolve()
      }
      if (room === 0) await pause(2)
    }
    isServing = false
  }

  return async function awaitTurn(ctx, next) {
    arrived += 1
    if (ctx.method !== 'GET' && ctx.method !== 'HEAD') return next()
    const waiting = {...Promise.withResolvers<void>(), since: performance.now()}
    // the page that says 'saved' comes first, or its reader would send the form again
    if (followsChange(ctx)) queue.unshift(waiting)
    else queue.push(waiting)
    if (!isServing) void serveQueue()
    await waiting.promise
    leaving.set(ctx, () => {
      leaving.delete(ctx)
      underWay -= 1
    })
    try {
      await next()
    } finally {
      leaveQueue(ctx)
    }
  }
}
