// Combines Mukda's built-in public holidays with the office's changes. The office can add or remove single dates, or
// enter its own list for a whole year.
import type {Problem} from '#lib'
import {buddhistEraYearOffset, type Day, type Holiday, type HolidayListCertainty, readThaiDate, yearOf} from '#thai'
import {wholeNumber} from '#web/fields'
import type {HolidayChangeTable} from './tables.ts'

/**
 * The office's changes to the built-in holidays. `latest` holds the most recent change for each date. `years` lists the
 * Gregorian years for which the office entered its own complete holiday list.
 */
export type OfficeHolidays = {latest: Map<Day, HolidayChangeTable>; years: Set<number>}

export type HolidayEntry = {
  day: Day
  nameTh: string
  nameEn: string
  source: 'shipped' | 'office'
  certainty: HolidayListCertainty
  /** True if the office has removed this holiday because it works on that day. */
  removed: boolean
  change: HolidayChangeTable | null
}

/** All holidays, including removed ones, in order of time. */
export function mergeHolidayChanges(shipped: readonly Holiday[], {latest, years}: OfficeHolidays): HolidayEntry[] {
  const known = new Map(shipped.map((holiday) => [holiday.day, holiday]))
  const days = [...new Set([...known.keys(), ...latest.keys()])].sort()
  return days.flatMap((day) => buildHolidayEntry(day, known.get(day), latest.get(day) ?? null, years) ?? [])
}

function buildHolidayEntry(
  day: Day,
  shipped: Holiday | undefined,
  change: HolidayChangeTable | null,
  years: Set<number>,
): HolidayEntry | null {
  const certainty = years.has(yearOf(day)) ? 'confirmed' : (shipped?.certainty ?? 'confirmed')
  const name = change?.name
  if (change && change.verb !== 'restored' && name)
    return {day, nameTh: name, nameEn: name, source: 'office', certainty, removed: change.verb === 'removed', change}
  if (!shipped) return null
  const {nameTh, nameEn} = shipped
  return {day, nameTh, nameEn, source: 'shipped', certainty, removed: change?.verb === 'removed', change}
}

/** A schema for a Buddhist Era year in a URL or form, limited to a plausible range. */
export const buddhistYearSchema = () => wholeNumber(2500, 2700)

const maxNameLength = 200
const holidayLinePattern = /^(\d{4}-\d\d-\d\d|.*?[\d๐-๙]{4})[\s:–-]+(.+)$/u

/**
 * Reads a pasted table of a year: one holiday per line, with the date before the name. Every line that cannot be read
 * is reported with its number.
 */
export function parseHolidayYear(text: string, year: number): {days: {day: Day; name: string}[]; problems: Problem[]} {
  const days: {day: Day; name: string}[] = []
  const problems: Problem[] = []
  const refuse = (key: string, number: number, values: Record<string, string | number> = {}) =>
    problems.push({field: 'days', message: {key: `setting.holiday.line.${key}`, values: {line: number, ...values}}})
  for (const [index, written] of text.split('\n').entries()) {
    if (written.trim() === '') continue
    const [, date = '', name = ''] = holidayLinePattern.exec(written.trim()) ?? []
    const read = date ? readThaiDate(date) : null
    if (!read?.ok) refuse('unreadable', index + 1)
    else if (yearOf(read.day) + buddhistEraYearOffset !== year) refuse('otherYear', index + 1, {year})
    else if (days.some(({day}) => day === read.day)) refuse('twice', index + 1)
    else if (name.trim().length > maxNameLength) refuse('tooLong', index + 1, {max: maxNameLength})
    else days.push({day: read.day, name: name.trim()})
  }
  return {days, problems}
}
