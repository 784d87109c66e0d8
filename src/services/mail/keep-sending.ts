// Looks into the outbox every second while the program serves.
import {setTimeout as pause} from 'node:timers/promises'
import {type Deps, isNoTable} from '#core'
import {lazy} from '#lib'
import {dueMail} from './outbox.store.ts'

export const sendDue = lazy(async () => (await import('./send.ts')).sendDue)

/** Pages come first: 5,000 mails take four minutes. */
export const apartMs = 48

/** Returns what stops it. */
export function keepSending(deps: Deps, pollMs = 1000): () => Promise<void> {
  const stop = new AbortController()
  const closing = stop.signal
  const wait = (ms: number) => pause(ms, true, {signal: closing}).catch(() => false)
  const loop = async () => {
    while (await wait(pollMs)) {
      try {
        if ((await dueMail(deps.db, deps.clock.now())).length > 0)
          await sendDue(deps, {closing, apartMs: deps.config.mail ? apartMs : 0})
      } catch (error) {
        // on the first run a backup may just be taking the place of all tables
        if (!isNoTable(error)) deps.log.error({err: error}, 'mail')
        await wait(10 * pollMs)
      }
    }
  }
  const ended = loop()
  return () => {
    stop.abort()
    return ended
  }
}
