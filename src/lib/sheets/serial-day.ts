// Reads dates as workbooks store them: as days counted from 1900 or 1904, or in ISO form.

import {addDays, buddhistEraYearOffset, dayFromParts, daysInMonth, isDay} from '#thai'
import {type DateCell, formatNumberWithoutExponent, type UnreadableCell} from './cell.ts'

/**
 * The first spreadsheet date serial that is reliable: 61, or 1 March 1900. Excel wrongly treats 1900 as a leap year, so
 * serial 60 is a date that never existed.
 */
const firstTrueSerial = 61
const dayZero = '1899-12-30'
const days1904 = 1462
const lastSerial = 2_958_465
/**
 * Half a second, as a fraction of a day. It is added before the time is dropped, because spreadsheets round to the
 * nearest second and so show 23:59:59.7 as the next day.
 */
const halfSecond = 0.5 / 86_400
const minBuddhistYear = 2401
const minGregorianYear = 1900
const maxGregorianYear = 2100

/**
 * Converts a spreadsheet's serial number to a date cell, dropping the time. `isBuddhist` means that the cell's format
 * shows the Buddhist year.
 */
export function serialToDateCell(serial: number, from1904: boolean, isBuddhist: boolean): DateCell | UnreadableCell {
  const count = Math.floor(serial + halfSecond) + (from1904 ? days1904 : 0)
  if (!(count >= firstTrueSerial && count <= lastSerial)) return invalidDateCell(formatNumberWithoutExponent(serial))
  const [year = 0, month = 0, day = 0] = addDays(dayZero, count).split('-').map(Number)
  return buildDateCell(isBuddhist ? year + buddhistEraYearOffset : year, month, day)
}

/** Parses an ISO date such as `1988-03-05`, with or without a time, as stored in cells of type `d`. */
export function isoToDateCell(text: string, isBuddhist = false): DateCell | UnreadableCell {
  const [, year = '', month = '', day = ''] = /^(\d{4})-(\d\d)-(\d\d)(?:T[\d:.]*Z?)?$/.exec(text) ?? []
  return year === ''
    ? invalidDateCell(text)
    : buildDateCell(Number(year) + (isBuddhist ? buddhistEraYearOffset : 0), Number(month), Number(day))
}

/**
 * Builds a date cell from the date as displayed. A year above 2400 is taken as Buddhist Era, because typing 5/3/2531
 * into a cell stores the year 2531.
 */
function buildDateCell(shownYear: number, month: number, day: number): DateCell | UnreadableCell {
  const year = shownYear >= minBuddhistYear ? shownYear - buddhistEraYearOffset : shownYear
  const tooEarly = year < minGregorianYear && shownYear < minBuddhistYear
  const exists = month >= 1 && month <= 12 && day >= 1 && day <= daysInMonth(year, month)
  if (tooEarly || year > maxGregorianYear || !exists) return invalidDateCell(`${day}/${month}/${shownYear}`)
  const date = dayFromParts(year, month, day)
  return isDay(date) ? {date} : invalidDateCell(`${day}/${month}/${shownYear}`)
}

const invalidDateCell = (text: string): UnreadableCell => ({bad: 'date', text})
