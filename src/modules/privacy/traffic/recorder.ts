// Buffers HTTP requests in memory and writes them to the traffic log in batches, so that logging never delays a
// response.

import type {Deps} from '#core'
import {Refusal, statusOf} from '#lib'
import {type Middleware, portalsOf} from '#web'
import {insertEntries} from './traffic.store.ts'
import {isLogged, pageOf, type TrafficEntry} from './traffic.ts'

const everyMs = 2000
const atOnce = 250

/** The maximum number of entries buffered while the database is unavailable. Further requests are not logged. */
const mostWaiting = 100_000

type Waiting = {lines: TrafficEntry[]; writing: Promise<void>}
const waiting = new WeakMap<Deps, Waiting>()

const waitingIn = (deps: Deps): Waiting =>
  waiting.get(deps) ?? (waiting.set(deps, {lines: [], writing: Promise.resolve()}).get(deps) as Waiting)

export function noteRequests(deps: Deps): Middleware {
  const {lines} = waitingIn(deps)
  const portals = portalsOf(deps).map(({under}) => under)
  return async function noteRequest(ctx, next) {
    const {method, path, state} = ctx
    if (!isLogged(path, portals)) return next()
    const at = deps.clock.now()
    let status = 500
    try {
      await next()
      status = ctx.status
    } catch (error) {
      if (error instanceof Refusal) status = statusOf[error.kind]
      throw error
    } finally {
      const {id: accountId = null, name: actor = null} = state.account ?? {}
      const address = state.address.slice(0, 60).trim()
      const page = pageOf(path, ctx.routerPath)
      // Anonymous page views are not logged, because the visitor may be about to file a complaint.
      const onlyLooks = accountId === null && method !== 'POST' && !state.byProgram
      if (!onlyLooks && lines.length < mostWaiting) lines.push({at, accountId, actor, address, method, page, status})
    }
  }
}

/**
 * Writes the buffered entries to the database. Entries that could not be written stay in the buffer for the next
 * attempt.
 */
export function writeTraffic(deps: Deps): Promise<void> {
  const its = waitingIn(deps)
  its.writing = its.writing.then(async () => {
    try {
      for (let left = its.lines.length; left > 0; left -= atOnce) {
        const some = its.lines.slice(0, Math.min(left, atOnce))
        await insertEntries(deps.db, some)
        its.lines.splice(0, some.length)
      }
    } catch (error) {
      deps.log.error({err: error, waiting: its.lines.length}, 'the traffic log could not be written')
    }
  })
  return its.writing
}

export function startTrafficWriter(deps: Deps): void {
  setTimeout(() => void writeTraffic(deps).then(() => startTrafficWriter(deps)), everyMs).unref()
}
