// The example province has a time of its own, so that timestamps fit its legal day.
import type {Reader} from '#core'
import {moveSystemTime} from '#lib'
import {findLastEventTime} from '#services/health'

/**
 * Moves this thread's clock to noon of `day` in Bangkok, from where it runs on. If the database has a later event, or
 * no day is given, the clock continues from the newest event, so that new events sort after the stored events.
 */
export async function startExampleClock(db: Reader, day?: string): Promise<void> {
  const noon = day ? Date.parse(`${day}T12:00+07:00`) : 0
  const start = Math.max(noon, (await findLastEventTime(db)) ?? 0)
  if (start > 0) moveSystemTime(start)
}
