import type {Deps} from '#core'
import {sealUntil} from './seal.actions.ts'

const everyMs = 10 * 60_000
/** The newest events are left for the next time, since older ones may still be in open transactions. */
const settledMs = 30_000

/** Seals soon after the start, and then on the clock's tenth minutes, so that several programs make no more seals than one. */
export function keepSealing(deps: Deps): () => Promise<void> {
  const closing = new AbortController()
  let running = Promise.resolve()
  let timer = setTimeout(tick, settledMs).unref()
  function tick() {
    timer = setTimeout(tick, everyMs - (Date.now() % everyMs)).unref()
    running = running
      .then(() => sealUntil(deps, Date.now() - settledMs, closing.signal))
      .catch((err) => deps.log.error({err}, 'sealing the trail'))
  }
  return () => {
    closing.abort()
    clearTimeout(timer)
    return running
  }
}
