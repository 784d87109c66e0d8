// Load shedding: when overloaded, the server quickly answers 'busy' instead of making everyone wait. Only GET and HEAD
// requests are queued, so submitted forms are still saved.

import {setImmediate as nextTurn, setTimeout as pause} from 'node:timers/promises'
import type {Middleware} from 'koa'
import {failoverRetryTimeoutMs} from '#core'
import {Refusal} from '#lib'
import {wasRedirectedAfterChange} from './rendering/flash.ts'

type OverloadLimits = {batch: number; underWay: number; waitMs: number; atStart?: {forMs: number; waitMs: number}}

const overloadLimits: OverloadLimits = {
  /** The number of queued requests started at once. Between batches, the server accepts new requests. */
  batch: 4,
  /** The maximum number of concurrent read requests. Any more would only wait for the database. */
  underWay: 24,
  waitMs: 1500,
  /**
   * After a start, code is not yet loaded or optimised, and the caches are empty. The queue that this causes ends by
   * itself, so requests may wait longer.
   */
  atStart: {forMs: 60_000, waitMs: 10_000},
}

/**
 * The longest time that the server spends accepting new requests before it serves the queued ones. Without this limit,
 * a steady stream of arrivals or other long work could keep the queued requests waiting.
 */
const maxAcceptMs = 150

/** The extra time allowed for serving the requests that queued up during a database failover. */
const catchingUpMs = 5000

type QueuedRequest = PromiseWithResolvers<void> & {since: number}

const slotReleasers = new WeakMap<object, () => void>()

/**
 * Releases a request's concurrency slot. Call it before a long wait for a worker thread, so that other requests can
 * run.
 */
export const releaseRequestSlot = (ctx: object): void => slotReleasers.get(ctx)?.()

/**
 * Middleware that queues read requests and rejects those that wait too long.
 * @param isHeldUp whether the database is failing over, which is not an overload, so requests wait longer
 */
export function shedLoad(limits = overloadLimits, isHeldUp = () => false): Middleware {
  const queue: QueuedRequest[] = []
  let arrived = 0
  let underWay = 0
  let isServing = false
  let patientUntil = 0
  const startedAt = performance.now()

  function maxWaitMs(): number {
    const now = performance.now()
    if (now < patientUntil) return failoverRetryTimeoutMs
    return limits.atStart && now - startedAt < limits.atStart.forMs ? limits.atStart.waitMs : limits.waitMs
  }

  /**
   * Yields to the event loop until all pending connections are accepted. Node.js accepts only one connection per turn.
   * A request's waiting time is measured from when it is accepted, so a backlog of unaccepted connections would hide an
   * overload.
   */
  async function takeInArrivals(): Promise<void> {
    const until = performance.now() + maxAcceptMs
    for (let before = -1; before !== arrived && performance.now() < until;) {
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
      const waitMs = maxWaitMs()
      // Reject requests that have waited too long, but only while the queue is more than twice the free capacity. A
      // shorter queue is about to be served. A delay from one slow step, such as loading code, is not an overload.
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
    // The page load that follows a save goes to the front of the queue. If it had to wait, the user would submit the
    // form again.
    if (wasRedirectedAfterChange(ctx)) queue.unshift(waiting)
    else queue.push(waiting)
    if (!isServing) void serveQueue()
    await waiting.promise
    slotReleasers.set(ctx, () => {
      slotReleasers.delete(ctx)
      underWay -= 1
    })
    try {
      await next()
    } finally {
      releaseRequestSlot(ctx)
    }
  }
}
