// Holds the machine's clock against the last time that was believed, which all programs share through the database.
import {setTimeout as pause} from 'node:timers/promises'
import {decodeTime} from 'ulid'
import {cliCommand, type Deps, isNoTable, isRestoring, newestEvent, type Reader, translator} from '#core'
import {
  clockDriftMs,
  dayMs,
  hasClockLeapt,
  isBuddhistClock,
  isLeapFrom,
  type Message,
  minuteMs,
  trustedNow,
  trustTime,
} from '#lib'
import {advanceTime, storedTime} from './clock.store.ts'

export const clockPath = '/health/clock'

/** A backup may have lain for months. Less than a year, so that a wrong year is still noticed. */
const restoredAheadMs = 360 * dayMs

const pollMs = 2000

/** Null for an empty trail, and for an empty database. */
export const lastEventTime = (db: Reader): Promise<number | null> =>
  newestEvent(db).then(
    (id) => (id === null ? null : decodeTime(id)),
    (error) => (isNoTable(error) ? null : Promise.reject(error)),
  )

/** From now on this process notices a leap. Writes nothing. @returns the stored time */
export async function judgeClock(db: Reader): Promise<string | null> {
  const stored = await storedTime(db)
  const last = stored === null ? await lastEventTime(db) : Date.parse(stored)
  if (last === null || !isLeapFrom(last, stored === null ? restoredAheadMs : undefined)) trustTime(Date.now())
  else {
    // the time is stored once a minute, and new events must follow those of that minute
    const newest = (await lastEventTime(db)) ?? last
    trustTime(1 + (newest > last && newest < last + clockDriftMs ? newest : last))
  }
  return stored
}

/** Judges the clock and, if it is believed, stores its time. */
export async function followClock({db, log}: Deps): Promise<void> {
  const stored = await judgeClock(db)
  const now = trustedNow()
  if (hasClockLeapt() || (stored !== null && now - Date.parse(stored) < minuteMs)) return
  if (await isRestoring(db)) return
  // `doctor` must still answer on a full disk
  await advanceTime(db, stored, new Date(now).toISOString()).catch((err) => log.debug({err}, 'clock'))
}

/** Follows the clock while a server runs, and so hears of a confirmation in another process. @returns what stops it */
export async function watchClock(deps: Deps): Promise<() => Promise<void>> {
  const closing = new AbortController()
  await judgeClock(deps.db)
  async function loop() {
    let wasTrusted = true
    do {
      // a database that is away is reported by the jobs and by `/health`
      await followClock(deps).catch((err) => deps.log.debug({err}, 'clock'))
      const trouble = clockTrouble()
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

export const clockReadings = () => ({now: new Date().toISOString(), last: new Date(trustedNow()).toISOString()})

export function buddhistYearTrouble(): Message | null {
  const year = new Date().getFullYear()
  return isBuddhistClock() ? {key: 'health.clock.era', values: {year: `${year}`, meant: `${year - 543}`}} : null
}

/** What is wrong with the clock and what to do; null if it is believed. */
export function clockTrouble(): Message | null {
  if (isBuddhistClock()) return buddhistYearTrouble()
  const how = {path: clockPath, command: `${cliCommand} clock confirm YYYY-MM-DD`}
  return hasClockLeapt() ? {key: 'health.clock.leapt', values: {...clockReadings(), ...how}} : null
}

/** Before a database is opened. @throws Error with the cause */
export function refuseBuddhistClock(t = translator('en')): void {
  const trouble = buddhistYearTrouble()
  if (trouble) throw new Error(t(trouble.key, trouble.values))
}
