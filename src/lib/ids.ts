// Ids are made by the application: 26 characters, ordered by time, never reused.

import {monotonicFactory} from 'ulid'
import {clockDriftMs, trustedNow} from './clock-leap.ts'
import {someBytes} from './random-bytes.ts'

let bytes = someBytes(1024)
let used = 0

/** One random byte as a fraction; the bytes are fetched many at a time, not for each character. */
function random(): number {
  if (used === bytes.length) {
    bytes = someBytes(1024)
    used = 0
  }
  return (bytes[used++] ?? 0) / 256
}

let next = monotonicFactory(random)
let latest = 0

export function newId(): string {
  const now = trustedNow()
  // otherwise ids would keep the time of a clock that was ahead, after it has been corrected
  if (now < latest - clockDriftMs) next = monotonicFactory(random)
  latest = now
  return next(now)
}

/** What an id looks like; anything else in an address is simply not found. */
export const idPattern = /^[0-9A-HJKMNP-TV-Z]{26}$/

/** Stands for the number of a record that has none: short enough to be typed, and it names nobody. */
export const codeOf = (id: string): string => id.slice(-8)

export const idsOf = (rows: readonly {id: string}[]): string[] => rows.map(({id}) => id)
