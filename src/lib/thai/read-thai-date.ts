// Reads dates as Thai officials write them. Nothing ambiguous is guessed.
import type {Message} from '#lib'
import {cleanText} from './clean-text.ts'
import {bangkokDay, buddhistEraYearOffset, type Day, dayFromParts, daysInMonth, isDay} from './day.ts'
import {arabicDigits} from './digits.ts'
import {englishMonths, englishMonthsShort, thaiMonths, thaiMonthsShort} from './months.ts'

export type ParsedThaiDate = {ok: true; day: Day} | {ok: false; problem: Message}

/** What is known about a column's dates: whether the month precedes the day, and the era of two-digit years. */
export type DateParsingHints = {monthFirst?: boolean; era?: 'buddhist' | 'christian' | null | undefined}

/** The parts of a date. `year` is as written, and `era` is พ.ศ. or ค.ศ. without dots, or ''. */
type DateParts = {day: number; month: number; year: string; era: string}

const time = /(?:T| ?เวลา ?| )(?:[01]?\d|2[0-4])[:.][0-5]\d(?:[:.][0-5]\d(?:[.,]\d+)?)?(?: ?(?:น\.?|[AaPp][Mm]))?$/
const zonedIso = /^(\d{4}-\d\d-\d\d)T(?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d+)?)?(?:Z|[+-](?:0\d|1[0-4]):?[0-5]\d)$/
const iso = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)$/
const numeric = /^(\d{1,2}) ?[/\-. ] ?(\d{1,2}) ?[/\-. ] ?(\D*)(\d+)$/
const named = /^(\d{1,2})(\D+)(\d+)$/
const monthBefore = /^([a-z]+)[. -]+(\d{1,2})(?:st|nd|rd|th)?[, -]+(\d+)$/i
const separators = /[ /\-.,]/g
const eras = /^(.*?)([พค]ศ)?$/

const minBuddhistYear = 2401
const minGregorianYear = 1900
const maxGregorianYear = 2100

const monthNumbers = new Map([
  ...[thaiMonths, thaiMonthsShort, englishMonths, englishMonthsShort].flatMap((names) =>
    names.map((name, at) => [name.replaceAll('.', '').toLowerCase(), at + 1] as const),
  ),
  ['sept', 9],
  ['กรกฏาคม', 7],
])

/**
 * Reads `5/3/2531`, `05-03-2531`, `5 มี.ค. 2531`, `วันที่ ๕ มีนาคม พ.ศ. ๒๕๓๑`, `5 March 1988` and `1988-03-05`. A
 * time of day may follow and is dropped. Years from 2401 are Buddhist, from 1900 to 2100 Christian; neither may be
 * after 2100 (พ.ศ. 2643). Anything else is refused with a message that says how to write a date.
 */
export function readThaiDate(text: string, format: DateParsingHints = {}): ParsedThaiDate {
  if (text >= '19' && text < '21' && isDay(text)) return {ok: true, day: text}
  const clean = arabicDigits(cleanText(text)).replace(/[‐-―−]/g, '-')
  if (clean === '') return dateError('missing')
  const instant = zonedIso.exec(clean)
  if (instant) return readInstant(clean, instant[1]!)
  const bare = clean.replace(/^(?:วัน\D{0,9}ที่|[A-Za-z]+day,|')\s?/, '')
  return (
    parseDateText(bare, format) ??
    parseDateText(bare.replace(time, ''), format) ??
    dateError(whyUnreadable(bare.replace(time, '')))
  )
}

/**
 * Reads the date of a timestamp with a time zone. It is rejected as ambiguous if it falls on a different date in
 * Thailand.
 */
function readInstant(text: string, written: Day): ParsedThaiDate {
  const read = parseDateText(written, {})
  if (!read?.ok) return read ?? dateError('unreadable')
  // Find the timestamp's date in Bangkok, using the already parsed date plus the original time. The original text may
  // not parse as it is: it can have too many decimals, or be 29 February of a Buddhist Era year.
  const there = bangkokDay(read.day + text.slice(written.length).replace(/\.\d+/, ''))
  return there === read.day ? read : dateError('zone', {written: read.day, there})
}

/** Parses an ISO, numeric or month-name date. Returns null if the text has none of these forms. */
function parseDateText(text: string, format: DateParsingHints): ParsedThaiDate | null {
  const isoParts = iso.exec(text)
  if (isoParts)
    return readParts({day: Number(isoParts[3]), month: Number(isoParts[2]), year: isoParts[1]!, era: ''}, format)
  const numbers = numeric.exec(text)
  if (numbers) return readNumeric(numbers, format)
  const words = named.exec(text.replace(monthBefore, '$2 $1 $3'))
  return words ? readNamed(words, format) : null
}

function readNumeric(
  [, first, second, between = '', year = '']: RegExpExecArray,
  format: DateParsingHints,
): ParsedThaiDate {
  const [day, month] = format.monthFirst ? [second, first] : [first, second]
  const [, rest, era = ''] = eras.exec(between.replace(separators, '')) ?? []
  return rest === '' ? readParts({day: Number(day), month: Number(month), year, era}, format) : dateError('unreadable')
}

function readNamed([, day, between = '', year = '']: RegExpExecArray, format: DateParsingHints): ParsedThaiDate | null {
  const [, name = '', era = ''] = eras.exec(between.replace(separators, '').replace(/^(?:เดือน|st|nd|rd|th)/, '')) ?? []
  if (name === '') return null
  const month = monthNumbers.get(name.toLowerCase())
  return month
    ? readParts({day: Number(day), month, year, era}, format)
    : dateError('unknownMonth', {month: between.trim()})
}

function readParts(parts: DateParts, {era}: DateParsingHints): ParsedThaiDate {
  if (parts.month < 1 || parts.month > 12) return dateError('noSuchMonth', {month: parts.month})
  const longest = daysInMonth(2000, parts.month)
  if (parts.day < 1 || parts.day > 31) return dateError('noSuchDay', {day: parts.day})
  if (parts.day > longest) return dateError(`noSuchDayIn.${parts.month}`, {day: parts.day})
  const isShort = parts.year.length < 3
  if (isShort && (!era || parts.year.length < 2)) return twoDigitYearError(parts)
  const year = isShort
    ? withCentury(parts.year, parts.era ? parts.era === 'พศ' : era === 'buddhist')
    : christianYear(parts)
  if (year === null) return dateError(parts.era ? 'otherEra' : 'yearOutOfRange', {year: parts.year})
  return (
    buildDateIfValid(year, parts) ?? dateError('noLeapDay', {buddhist: year + buddhistEraYearOffset, christian: year})
  )
}

/**
 * Converts a four-digit year to the Gregorian calendar. Returns null if it fits neither era, or contradicts the stated
 * era.
 */
function christianYear({year, era}: DateParts): number | null {
  if (year.length !== 4) return null
  const value = Number(year)
  const buddhist = value >= minBuddhistYear
  if ((era === 'พศ' && !buddhist) || (era === 'คศ' && buddhist)) return null
  const christian = buddhist ? value - buddhistEraYearOffset : value
  return christian <= maxGregorianYear && (buddhist || christian >= minGregorianYear) ? christian : null
}

const buildDateIfValid = (year: number, {day, month}: DateParts): ParsedThaiDate | null =>
  day <= daysInMonth(year, month) ? {ok: true, day: dayFromParts(year, month, day)} : null

/**
 * Builds the error for a two-digit year. The message offers both the Buddhist and the Gregorian reading, each between
 * 1943 and 2042.
 */
function twoDigitYearError(parts: DateParts): ParsedThaiDate {
  const buddhist = buildDateIfValid(withCentury(parts.year, true), parts)
  const christian = buildDateIfValid(withCentury(parts.year, false), parts)
  if (!buddhist?.ok || !christian?.ok) return dateError('twoDigitYear', {year: parts.year})
  return dateError('twoDigitYearReadings', {year: parts.year, buddhist: buddhist.day, christian: christian.day})
}

function withCentury(digits: string, isBuddhist: boolean): number {
  const year = Number(digits) + (isBuddhist ? 2400 - buddhistEraYearOffset : 1900)
  return year < 1943 ? year + 100 : year
}

function whyUnreadable(text: string): string {
  if (/^\d{8}$/.test(text)) return 'digitsOnly'
  if (/^([พค]\. ?ศ\. ?)?\d{4}$/.test(text)) return 'yearAlone'
  if (/^\d+$/.test(text)) return 'number'
  if (/^\d{4}[ /\-.]+\d{1,2}[ /\-.]+\d{1,2}$/.test(text)) return 'yearFirst'
  if (/^(\d{1,2}[ /\-.]+|\D+)\d{4}$/.test(text)) return 'dayMissing'
  return 'unreadable'
}

const dateError = (reason: string, values?: Message['values']): ParsedThaiDate => ({
  ok: false,
  problem: values ? {key: `date.${reason}`, values} : {key: `date.${reason}`},
})
