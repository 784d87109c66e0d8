// Calculates the official date of receipt for online submissions. One that arrives outside office hours counts as
// received when the office next opens.

import type {Reader} from '#core'
import {type Clock, startOfBangkokDay} from '#lib'
import {holidayCalendar, readSettings} from '#services/settings'
import {bangkokDay, type Calendar, type Day, fromEpochDayNumber, isWorkingDay, toEpochDayNumber} from '#thai'

/**
 * Returns the date on which a submission counts as received. Times are `HH:MM`. In a year without a holiday table every
 * weekday is a working day, so that no deadline starts too late.
 */
export function calculateOfficialReceiptDate(day: Day, time: string, closesAt: string, calendar: Calendar): Day {
  let count = toEpochDayNumber(day) + (time >= closesAt ? 1 : 0)
  while (isWorkingDay(fromEpochDayNumber(count), calendar) === false) count += 1
  return fromEpochDayNumber(count)
}

/**
 * Returns the first date on which the office could act on a submission. That precedes the official date of receipt if the
 * submission arrived outside office hours.
 * The result is never after `today`, because the demo fixes `today` while `recordedAt` is the real time.
 */
export function getArrivalDate(
  {receivedOn, recordedAt}: {receivedOn: Day; recordedAt: string},
  calendar: Calendar,
  today: Day,
): Day {
  const recordedOn = bangkokDay(recordedAt)
  const isDeferred =
    recordedOn < receivedOn && receivedOn <= calculateOfficialReceiptDate(recordedOn, '24:00', '24:00', calendar)
  const arrivedOn = isDeferred ? recordedOn : receivedOn
  return arrivedOn < today ? arrivedOn : today
}

/** Returns the official date of receipt for a submission that arrives now. */
export async function currentReceiptDate(db: Reader, clock: Clock): Promise<Day> {
  const now = clock.now()
  const today = clock.today()
  const time = new Date(Date.parse(now) - Date.parse(startOfBangkokDay(now))).toISOString().slice(11, 16)
  const setting = await readSettings(db, ['office.closesAt'], today)
  return calculateOfficialReceiptDate(today, time, setting('office.closesAt'), await holidayCalendar(db))
}
