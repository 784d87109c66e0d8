// The only source of time: the current instant, and the legal day in Bangkok.

import {getTrustedTimeAfterJump, trustedNow} from './clock-leap.ts'
import {systemNow} from './system-time.ts'

/**
 * A source of time. `now()` is an ISO timestamp in UTC, and `today()` the date in Bangkok as `YYYY-MM-DD`. `inTrail()`
 * is the timestamp for audit events, if it differs from `now()`.
 */
export type Clock = {now(): string; today(): string; inTrail?(): string | undefined}

/** Bangkok's offset from UTC, which is seven hours all year. */
const bangkokAhead = 7 * 3_600_000

export const minuteMs = 60_000
export const hourMs = 3_600_000
export const dayMs = 86_400_000

export const addMs = (instant: string, ms: number): string => new Date(Date.parse(instant) + ms).toISOString()

/** The instant at which the calendar day of `instant` began in Bangkok. */
export function startOfBangkokDay(instant: string): string {
  const hour = instant.slice(0, 13)
  // Cache the last result, because most calls are for the current time.
  if (hour !== latest.hour) {
    const local = Date.parse(instant) + bangkokAhead
    latest = {hour, began: new Date(local - (local % dayMs) - bangkokAhead).toISOString()}
  }
  return latest.began
}

let latest = {hour: '', began: ''}

/**
 * Returns the current time as an ISO string. It is cached per millisecond, because every request needs it several
 * times.
 */
function now(): string {
  const ms = systemNow()
  if (ms !== present.ms) present = {ms, instant: new Date(ms).toISOString()}
  return present.instant
}

let present = {ms: 0, instant: ''}

export function systemClock(): Clock {
  let known = {since: 0, day: '1970-01-01'}
  return {
    now,
    inTrail: getTrustedTimeAfterJump,
    today() {
      // Use the last trusted time if the system clock has jumped. A wrong date would otherwise activate or expire
      // users' role assignments, and be stored on records.
      const local = trustedNow() + bangkokAhead
      const since = local - (local % dayMs)
      if (since !== known.since) known = {since, day: new Date(local).toISOString().slice(0, 10)}
      return known.day
    },
  }
}

/** Creates a clock with a fixed date and running timestamps, for the demo and `--as-of`. */
export const fixedDateClock = (day: string): Clock => ({now, today: () => day})

/**
 * Creates a clock frozen at an instant, for writing the example province's history. That instant may be in the real
 * future, so audit events are never dated later than the real time.
 */
export const fixedInstantClock = (day: string, instant: string): Clock => ({
  now: () => instant,
  today: () => day,
  inTrail: () => (instant < now() ? instant : now()),
})
