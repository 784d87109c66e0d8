// Whether the machine's clock can be believed. A process has one such clock, so this state belongs to the process.
import {Refusal} from './refusal.ts'

/** Longer than any holiday of an office. */
const maxAheadMs = 35 * 86_400_000

/** More than time servers correct, and than the machines of a cluster differ by. */
export const clockDriftMs = 10 * 60_000

/** The last time that was believed, in milliseconds. Null where nobody watches the clock, as in the demo. */
let trusted: number | null = null

export function trustTime(ms: number | null): void {
  trusted = ms
}

/** A year from 2400 on is one of the Buddhist Era, set where a Gregorian year belongs. */
export const isBuddhistClock = (): boolean => Date.now() >= Date.parse('2400-01-01T00:00+07:00')

export const isLeapFrom = (ms: number, aheadMs = maxAheadMs): boolean =>
  Date.now() - ms > aheadMs || ms - Date.now() > clockDriftMs

export const hasClockLeapt = (): boolean => trusted !== null && isLeapFrom(trusted)

/** The machine's time or, after a leap, the last that was believed: for the legal day, and the order of ids and events. */
export const trustedNow = (): number => (trusted !== null && isLeapFrom(trusted) ? trusted : Date.now())

/** After a leap, the last instant that was believed; otherwise none. */
export const believedInstant = (): string | undefined =>
  hasClockLeapt() ? new Date(trustedNow()).toISOString() : undefined

/** @throws Refusal conflict after a leap, until the clock is corrected or the date confirmed */
export function requireTrustedClock(): void {
  if (hasClockLeapt()) throw new Refusal('conflict', {key: 'refusal.clock'})
}
