// Detects implausible jumps (leaps) of the system clock. The state is global, because a process has only one clock.

import {Refusal} from './refusal.ts'
import {systemNow} from './system-time.ts'

/**
 * The largest forward jump of the system clock that is still trusted. It is longer than any office holiday, so a server
 * that was switched off over a holiday is not suspected of having a wrong clock.
 */
const maxAheadMs = 35 * 86_400_000

/**
 * The largest backward jump of the clock that is still trusted. It exceeds normal time server corrections and the
 * differences between cluster machines.
 */
export const maxBackwardClockJumpMs = 10 * 60_000

/**
 * How far the clock may be ahead of restored data. A backup may be months old, but the limit is under a year so that a
 * wrong year is still detected.
 */
export const maxClockAheadOfRestoredDataMs = 360 * 86_400_000

/** The last trusted time, in milliseconds. Null if the clock is not monitored, as in the demo. */
let trusted: number | null = null

export function setTrustedTime(ms: number | null): void {
  trusted = ms
}

/** Whether the system clock was set to a Buddhist Era year (2400 or later) instead of a Gregorian year. */
export const isClockInBuddhistEra = (): boolean => systemNow() >= Date.parse('2400-01-01T00:00+07:00')

export const hasClockJumpedSince = (ms: number, aheadMs = maxAheadMs): boolean =>
  systemNow() - ms > aheadMs || ms - systemNow() > maxBackwardClockJumpMs

export const hasClockJumped = (): boolean => trusted !== null && hasClockJumpedSince(trusted)

/**
 * Returns the system time or, after a clock jump, the last trusted time. It determines today's date and the order of
 * IDs and events.
 */
export const trustedNow = (): number => (trusted !== null && hasClockJumpedSince(trusted) ? trusted : systemNow())

/** Returns the last trusted time if the clock has jumped, and otherwise undefined. */
export const getTrustedTimeAfterJump = (): string | undefined =>
  hasClockJumped() ? new Date(trustedNow()).toISOString() : undefined

/**
 * Checks that the system clock has not jumped.
 * @throws Refusal conflict until the clock is corrected or the date is confirmed
 */
export function requireTrustedClock(): void {
  if (hasClockJumped()) throw new Refusal('conflict', {key: 'refusal.clock'})
}
