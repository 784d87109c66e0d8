// Buffers HTTP requests in memory and writes them to the traffic log in batches, so that logging never delays a
// response.

import type {Deps} from '#core'
import {Refusal, refusalHttpStatus} from '#lib'
import {listPortals, type Middleware} from '#web'
import {insertTrafficEntries} from './traffic.store.ts'
import {isPathLogged, type TrafficEntry, toLoggedRoutePattern} from './traffic.ts'

const flushIntervalMs = 2000
const batchSize = 250

/** The maximum number of entries buffered while the database is unavailable. Further requests are not logged. */
const maxBufferedEntries = 100_000

type TrafficBuffer = {lines: TrafficEntry[]; writing: Promise<void>}
const buffers = new WeakMap<Deps, TrafficBuffer>()

const getBuffer = (deps: Deps): TrafficBuffer =>
  buffers.get(deps) ?? (buffers.set(deps, {lines: [], writing: Promise.resolve()}).get(deps) as TrafficBuffer)

export function trafficLogMiddleware(deps: Deps): Middleware {
  const {lines} = getBuffer(deps)
  const portals = listPortals(deps).map(({under}) => under)
  return async function noteRequest(ctx, next) {
    const {method, path, state} = ctx
    if (!isPathLogged(path, portals)) return next()
    const at = deps.clock.now()
    let status = 500
    try {
      await next()
      status = ctx.status
    } catch (error) {
      if (error instanceof Refusal) status = refusalHttpStatus[error.kind]
      throw error
    } finally {
      const {id: accountId = null, name: actor = null} = state.account ?? {}
      const address = state.address.slice(0, 60).trim()
      const page = toLoggedRoutePattern(path, ctx.routerPath)
      // Anonymous page views are not logged, because the visitor may be about to file a complaint.
      const onlyLooks = accountId === null && method !== 'POST' && !state.byProgram
      if (!onlyLooks && lines.length < maxBufferedEntries)
        lines.push({at, accountId, actor, address, method, page, status})
    }
  }
}

/**
 * Writes the buffered entries to the database. Entries that could not be written stay in the buffer for the next
 * attempt.
 */
export function flushTrafficLog(deps: Deps): Promise<void> {
  const buffer = getBuffer(deps)
  buffer.writing = buffer.writing.then(async () => {
    try {
      for (let left = buffer.lines.length; left > 0; left -= batchSize) {
        const batch = buffer.lines.slice(0, Math.min(left, batchSize))
        await insertTrafficEntries(deps.db, batch)
        buffer.lines.splice(0, batch.length)
      }
    } catch (error) {
      deps.log.error({err: error, waiting: buffer.lines.length}, 'the traffic log could not be written')
    }
  })
  return buffer.writing
}

export function startTrafficWriter(deps: Deps): void {
  setTimeout(() => void flushTrafficLog(deps).then(() => startTrafficWriter(deps)), flushIntervalMs).unref()
}
