// The only source of time: the current instant, and the legal day in Bangkok.
import {believedInstant, trustedNow} from './clock-leap.ts'

/**
 * `now()` is an ISO instant in UTC; `today()` the calendar day in Bangkok, `YYYY-MM-DD`. `inTrail()`: the instant of
 * events, where that is not `now()`.
 */
export type Clock = {now(): string; today(): string; inTrail?(): string | undefined}

/** Bangkok is seven hours ahead the whole year. */
const bangkokAhead = 7 * 3_600_000

export const minuteMs = 60_000
export const hourMs = 3_600_000
export const dayMs = 86_400_000

export const addMs = (instant: string, ms: number): string => new Date(Date.parse(instant) + ms).toISOString()

/** The instant at which the calendar day of `instant` began in Bangkok. */
export function dayBegan(instant: string): string {
  const hour = instant.slice(0, 13)
  // most pages ask for the present day
  if (hour !== latest.hour) {
    const local = Date.parse(instant) + bangkokAhead
    latest = {hour, began: new Date(local - (local % dayMs) - bangkokAhead).toISOString()}
  }
  return latest.began
}

let latest = {hour: '', began: ''}

/** Every request asks for it several times. */
function now(): string {
  const ms = Date.now()
  if (ms !== present.ms) present = {ms, instant: new Date(ms).toISOString()}
  return present.instant
}

let present = {ms: 0, instant: ''}

export function systemClock(): Clock {
  let known = {since: 0, day: '1970-01-01'}
  return {
    now,
    inTrail: believedInstant,
    today() {
      // after a leap no role begins, ends or comes back, and nothing bears a day that is in doubt
      const local = trustedNow() + bangkokAhead
      const since = local - (local % dayMs)
      if (since !== known.since) known = {since, day: new Date(local).toISOString().slice(0, 10)}
      return known.day
    },
  }
}

/** A clock whose legal day stands still (the demo, `--as-of`), while instants stay real. */
export const clockOn = (day: string): Clock => ({now, today: () => day})

/**
 * A clock that stands still at an instant, for the past of the example province. Its past may lie after the real day,
 * and no event may be dated later than it was written.
 */
export const clockAt = (day: string, instant: string): Clock => ({
  now: () => instant,
  today: () => day,
  inTrail: () => (instant < now() ? instant : now()),
})
