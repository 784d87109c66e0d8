// Detects jumps of the system clock by comparing it with the last trusted time, which all processes share through the
// database.
import {setTimeout as pause} from 'node:timers/promises'
import {decodeTime} from 'ulid'
import {
  cliCommand,
  type Deps,
  findNewestEventId,
  isMissingTableError,
  isRestoring,
  type Reader,
  translator,
} from '#core'
import {
  hasClockJumped,
  hasClockJumpedSince,
  isClockInBuddhistEra,
  type Message,
  maxBackwardClockJumpMs,
  maxClockAheadOfRestoredDataMs,
  minuteMs,
  setTrustedTime,
  systemNow,
  trustedNow,
} from '#lib'
import {advanceTrustedTime, readTrustedTime} from './clock.store.ts'

export const clockPath = '/health/clock'

const pollMs = 2000

/** Returns the time of the newest audit event, or null if the trail or the database is empty. */
export const findLastEventTime = (db: Reader): Promise<number | null> =>
  findNewestEventId(db).then(
    (id) => (id === null ? null : decodeTime(id)),
    (error) => (isMissingTableError(error) ? null : Promise.reject(error)),
  )

/**
 * Checks whether the system clock has jumped, by comparing it with the last trusted time in the database. Sets this
 * process's trusted time to now or, after a jump, to the last known good time. Writes nothing to the database.
 * @returns the time stored in the database
 */
export async function evaluateSystemClock(db: Reader): Promise<string | null> {
  const stored = await readTrustedTime(db)
  const last = stored === null ? await findLastEventTime(db) : Date.parse(stored)
  if (last === null || !hasClockJumpedSince(last, stored === null ? maxClockAheadOfRestoredDataMs : undefined))
    setTrustedTime(systemNow())
  else {
    // The trusted time is saved only once a minute, so the newest audit event may be slightly later. Continue from that
    // event's time, so that new events sort after it.
    const newest = (await findLastEventTime(db)) ?? last
    setTrustedTime(1 + (newest > last && newest < last + maxBackwardClockJumpMs ? newest : last))
  }
  return stored
}

/** Checks the system clock and, if it is trusted, stores the current time at most once a minute. */
export async function syncTrustedTime({db, log}: Deps): Promise<void> {
  const stored = await evaluateSystemClock(db)
  const now = trustedNow()
  if (hasClockJumped() || (stored !== null && now - Date.parse(stored) < minuteMs)) return
  if (await isRestoring(db)) return
  // A failed write is only logged, because the `doctor` command must still work on a full disk.
  await advanceTrustedTime(db, stored, new Date(now).toISOString()).catch((err) => log.debug({err}, 'clock'))
}

/**
 * Polls the trusted time while a server runs, which also picks up a confirmation made in another process.
 * @returns a function that stops the polling
 */
export async function startTrustedTimePolling(deps: Deps): Promise<() => Promise<void>> {
  const closing = new AbortController()
  await evaluateSystemClock(deps.db)
  async function loop() {
    let wasTrusted = true
    do {
      // An unreachable database is already reported by the jobs and by `/health`.
      await syncTrustedTime(deps).catch((err) => deps.log.debug({err}, 'clock'))
      const trouble = findSystemClockProblem()
      if (trouble && wasTrusted) process.stderr.write(`Mukda: ${translator('en')(trouble.key, trouble.values)}\n`)
      wasTrusted = !trouble
    } while (await pause(pollMs, true, {signal: closing.signal, ref: false}).catch(() => false))
  }
  const ended = loop()
  return () => {
    closing.abort()
    return ended
  }
}

export const getSystemAndTrustedTime = () => ({
  now: new Date(systemNow()).toISOString(),
  last: new Date(trustedNow()).toISOString(),
})

export function findBuddhistEraClockProblem(): Message | null {
  const year = new Date().getFullYear()
  return isClockInBuddhistEra() ? {key: 'health.clock.era', values: {year: `${year}`, meant: `${year - 543}`}} : null
}

/** Returns a message that explains the clock problem and its remedy, or null if the clock is trusted. */
export function findSystemClockProblem(): Message | null {
  if (isClockInBuddhistEra()) return findBuddhistEraClockProblem()
  const how = {path: clockPath, command: `${cliCommand} clock confirm YYYY-MM-DD`}
  return hasClockJumped() ? {key: 'health.clock.leapt', values: {...getSystemAndTrustedTime(), ...how}} : null
}

/**
 * Asserts that the system clock is not set to a Buddhist Era year. Call this before opening a database.
 * @throws Error with the cause
 */
export function assertGregorianClock(t = translator('en')): void {
  const trouble = findBuddhistEraClockProblem()
  if (trouble) throw new Error(t(trouble.key, trouble.values))
}
