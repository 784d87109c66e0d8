// Ids are made by the application: 26 characters, ordered by time, never reused.

import {randomInt} from 'node:crypto'
import {monotonicFactory} from 'ulid'
import {maxBackwardClockJumpMs, trustedNow} from './clock-leap.ts'

/** Picks one of the 32 characters of an ID. The default generator of `ulid` asks the system for each character. */
const random = () => randomInt(32) / 32

let next = monotonicFactory(random)
let latest = 0

export function newId(): string {
  const now = trustedNow()
  // Reset the generator when the clock is set back. Otherwise IDs would keep the time of the clock that was ahead.
  if (now < latest - maxBackwardClockJumpMs) next = monotonicFactory(random)
  latest = now
  return next(now)
}

/** Matches a well-formed ID (a ULID). A URL with any other ID gets 'not found'. */
export const idPattern = /^[0-9A-HJKMNP-TV-Z]{26}$/

/** Returns a short reference code for a record that has no number. It is easy to type and contains no personal data. */
export const shortIdCode = (id: string): string => id.slice(-8)

export const pluckIds = (rows: readonly {id: string}[]): string[] => rows.map(({id}) => id)
