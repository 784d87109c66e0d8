// Polls the outbox every second while the server runs.
import {setTimeout as pause} from 'node:timers/promises'
import {type Deps, isAwaitingRestore, isMissingTableError} from '#core'
import {hasClockJumped} from '#lib'
import {listDueMail} from './outbox.store.ts'
import {sendDueMail} from './send.ts'

/** The minimum interval between emails, which keeps pages responsive. Sending 5,000 emails takes four minutes. */
export const mailIntervalMs = 48

/** Starts a loop that polls the outbox and sends due emails. Returns a function that stops the loop. */
export function startMailSender(deps: Deps, pollMs = 1000): () => Promise<void> {
  const stop = new AbortController()
  const closing = stop.signal
  const wait = (ms: number) => pause(ms, true, {signal: closing}).catch(() => false)
  const loop = async () => {
    while (await wait(pollMs)) {
      if (hasClockJumped()) continue
      try {
        if ((await listDueMail(deps.db, deps.clock.now())).length > 0 && !(await isAwaitingRestore(deps)))
          await sendDueMail(deps, {closing, apartMs: deps.config.mail ? mailIntervalMs : 0})
      } catch (error) {
        // Tables may be missing while the setup page restores a backup.
        if (!isMissingTableError(error)) deps.log.error({err: error}, 'mail')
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
