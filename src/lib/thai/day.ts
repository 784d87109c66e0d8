// Calendar days as text, independent of clocks and time zones.

/** A Gregorian date as `YYYY-MM-DD`. Such strings sort chronologically. */
export type Day = string

/** Later than any day in a record. */
export const endOfTime: Day = '9999-12-31'

const form = /^\d{4}-\d{2}-\d{2}$/
const lengths = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
const bangkokOffset = 7 * 60

/** Buddhist year = Christian year + 543 (whole years since 1941, when the year came to begin in January). */
export const buddhistEraYearOffset = 543

/** The number of days in a month (1-12) of a Gregorian year. */
export const daysInMonth = (year: number, month: number): number =>
  month === 2 && year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0) ? 29 : (lengths[month - 1] ?? 0)

/** Whether a text is a day that exists; `2027-02-29` is not. */
export function isDay(text: string): text is Day {
  if (!form.test(text)) return false
  const day = getDayOfMonth(text)
  return day >= 1 && day <= daysInMonth(yearOf(text), monthOf(text))
}

/** Whether a text is an ISO timestamp with a time zone, such as `2027-01-15T14:30:00+07:00`. */
export const isInstant = (text: string): boolean =>
  /^.{10}T([01]\d|2[0-3]):[0-5]\d(:[0-5]\d(\.\d{1,3})?)?(Z|[+-](0\d|1[0-4]):[0-5]\d)$/.test(text) &&
  isDay(text.slice(0, 10))

export const yearOf = (day: Day): number => Number(day.slice(0, 4))
export const monthOf = (day: Day): number => twoDigits(day, 5)
export const getDayOfMonth = (day: Day): number => twoDigits(day, 8)

/** The number formed by two digits at a position of a text. */
const twoDigits = (text: string, at: number): number => text.charCodeAt(at) * 10 + text.charCodeAt(at + 1) - 528

/** Builds a `YYYY-MM-DD` date. The parts must form a valid date. */
export const dayFromParts = (year: number, month: number, day: number): Day =>
  `${String(year).padStart(4, '0')}-${padded(month)}-${padded(day)}`

const padded = (value: number): string => (value < 10 ? `0${value}` : String(value))

/** The day `count` days later, or earlier when negative. */
export const addDays = (day: Day, count: number): Day => fromEpochDayNumber(toEpochDayNumber(day) + count)

/** The same day of the month `count` months later, or that month's last day when it is shorter. */
export function addMonths(day: Day, count: number): Day {
  const months = yearOf(day) * 12 + monthOf(day) - 1 + count
  const year = Math.floor(months / 12)
  const month = months - year * 12 + 1
  return dayFromParts(year, month, Math.min(getDayOfMonth(day), daysInMonth(year, month)))
}

/** The same day `count` years later; 29 February becomes the 28th in a year without it. */
export const addYears = (day: Day, count: number): Day => addMonths(day, count * 12)

/** How many days `to` lies after `from`: 0 for the same day, negative when it lies before. */
export const daysBetween = (from: Day, to: Day): number => toEpochDayNumber(to) - toEpochDayNumber(from)

/** Returns the day of the week, from 0 for Sunday to 6 for Saturday. */
export const weekdayOf = (day: Day): number => weekdayFromDayNumber(toEpochDayNumber(day))

/** The weekday of a `toEpochDayNumber`; day 0 was a Thursday. */
export const weekdayFromDayNumber = (count: number): number => (((count + 4) % 7) + 7) % 7

/** The day in Thailand at an instant (ISO 8601 with `Z` or an offset). Thailand is at UTC+7 all year. */
export function bangkokDay(instant: string): Day {
  const hour = twoDigits(instant, 11)
  if (instant.endsWith('Z')) return hour < 17 ? instant.slice(0, 10) : addDays(instant.slice(0, 10), 1)
  return bangkokDateTime(instant).slice(0, 10)
}

/** Local time in Thailand at an instant, `YYYY-MM-DDTHH:MM`. @throws RangeError when the text has no time zone */
export function bangkokDateTime(instant: string): string {
  const utc = instant.endsWith('Z') ? instant : inUtc(instant)
  const minutes = twoDigits(utc, 11) * 60 + bangkokOffset
  const day = minutes < 1440 ? utc.slice(0, 10) : addDays(utc.slice(0, 10), 1)
  return `${day}T${padded(Math.floor(minutes / 60) % 24)}:${utc.slice(14, 16)}`
}

/** The instant of a local time (`HH:MM`) in Thailand. */
export const bangkokInstant = (day: Day, time = '00:00'): string => new Date(`${day}T${time}:00+07:00`).toISOString()

function inUtc(instant: string): string {
  // Validate first: `Date` would assume the machine's time zone if none is given, and would read 30 February as a day
  // in March.
  if (!/T.+[+-]\d\d:?\d\d$/.test(instant) || !isDay(instant.slice(0, 10)))
    throw new RangeError(`no instant: ${instant}`)
  return new Date(instant).toISOString()
}

/**
 * Converts a date to the number of days since 1970-01-01. The calculation treats March as the first month, so that a
 * leap day is the last day of its year.
 */
export function toEpochDayNumber(day: Day): number {
  const month = monthOf(day)
  const year = yearOf(day) - (month <= 2 ? 1 : 0)
  const dayOfYear = Math.floor((153 * (month + (month > 2 ? -3 : 9)) + 2) / 5) + getDayOfMonth(day) - 1
  return year * 365 + Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400) + dayOfYear - 719468
}

/** Converts a count of days since 1970-01-01 to a date. The inverse of `toEpochDayNumber`. */
export function fromEpochDayNumber(count: number): Day {
  const shifted = count + 719468
  const era = Math.floor(shifted / 146097)
  const dayOfEra = shifted - era * 146097
  const yearOfEra = Math.floor(
    (dayOfEra - Math.floor(dayOfEra / 1460) + Math.floor(dayOfEra / 36524) - Math.floor(dayOfEra / 146096)) / 365,
  )
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100))
  const shiftedMonth = Math.floor((5 * dayOfYear + 2) / 153)
  const month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9
  return dayFromParts(
    yearOfEra + era * 400 + (month <= 2 ? 1 : 0),
    month,
    dayOfYear - Math.floor((153 * shiftedMonth + 2) / 5) + 1,
  )
}
