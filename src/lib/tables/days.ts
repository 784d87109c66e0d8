// Parses the date in a cell, using the format determined for its column.
import {type Cell, isDateCell, serialDay, textOf} from '#lib/sheets'
import {arabicDigits, type DateConvention, type Day, plainNumber, readThaiDate} from '#thai'
import {message} from './asking.ts'
import type {Wrong} from './form.ts'

/**
 * How a column's dates are interpreted. Each string field is the answer to a question, or null while it is unanswered.
 */
export type DayForm = {
  order: string | null
  shortYear: string | null
  serial: string | null
  dateCells: string | null
  from1904: boolean
}

/**
 * Detects whether a numeric date has the day or the month first, or could be either. Null for other cells, and if the
 * order makes no difference.
 */
export function orderShown(cell: Cell): 'dayFirst' | 'monthFirst' | 'either' | null {
  const found = typeof cell === 'string' && /^\D*(\d\d?)[^\p{L}\d]+(\d\d?)[^\p{L}\d]\D*\d/u.exec(arabicDigits(cell))
  if (!found || /^\W*[a-z]/i.test(cell)) return null
  const first = Number(found[1])
  const second = Number(found[2])
  if (first === second || Math.min(first, second) > 12 || Math.max(first, second) > 31) return null
  return first > 12 ? 'dayFirst' : second > 12 ? 'monthFirst' : 'either'
}

export type Oddity = 'shortYear' | 'serial' | 'dateCell'

/**
 * Whether a cell looks like a spreadsheet's date serial number: five digits for dates from 1927, or six if the year was
 * typed in the Buddhist Era.
 */
const isSerial = (cell: Cell): boolean =>
  /[\d๐-๙]{5}/.test(textOf(cell)) && /^(?:[1-7]|2[0-7])\d{4}(?:\.\d+)?$/.test(plainNumber(textOf(cell)))

export function oddityOf(cell: Cell): Oddity | null {
  if (typeof cell === 'object') return isDateCell(cell) ? 'dateCell' : null
  if (isSerial(cell)) return 'serial'
  if (typeof cell === 'number' || /[\d๐-๙]{4}/.test(cell)) return null
  const read = readThaiDate(cell, {monthFirst: orderShown(cell) === 'monthFirst'})
  return !read.ok && read.problem.key.startsWith('date.twoDigitYear') ? 'shortYear' : null
}

const waits: Wrong = {problem: message('problem.dayWaits'), hint: message('problem.answerFirst')}
const writeDay = {key: 'workbook.cell.writeDay'}

export function dayIn(cell: Cell, form: DayForm): Day | Wrong {
  if (isDateCell(cell)) return form.dateCells === 'asShown' ? cell.date : asTyped(cell.date, form.dateCells)
  if (typeof cell === 'number' || isSerial(cell)) return counted(Number(plainNumber(textOf(cell))), form)
  if (form.order === null && orderShown(cell) !== null) return waits
  return written(textOf(cell), {monthFirst: form.order === 'monthFirst', era: form.shortYear as DateConvention['era']})
}

function written(text: string, format: DateConvention): Day | Wrong {
  const read = readThaiDate(text, format)
  if (read.ok) return read.day
  const isNoDay = /^date\.no(Such|Leap)/.test(read.problem.key)
  return {problem: read.problem, hint: isNoDay ? {key: 'workbook.day.compareRecord'} : writeDay}
}

/**
 * Recovers the date that the user typed from a date that the spreadsheet misread, by swapping day and month or reading
 * the year as Buddhist.
 */
function asTyped(date: Day, answer: string | null): Day | Wrong {
  if (answer === null) return waits
  const [year = '', month, day] = date.split('-')
  return written(answer === 'swapped' ? `${month}/${day}/${year}` : `${day}/${month}/${year.slice(2)}`, {
    era: 'buddhist',
  })
}

function counted(serial: number, form: DayForm): Day | Wrong {
  const would = serialDay(serial, form.from1904, false)
  const problem = {key: 'workbook.day.number'}
  if (!('date' in would)) return {problem, hint: writeDay}
  if (form.serial === 'days' && isSerial(serial)) return would.date
  return {problem, hint: {key: 'workbook.day.numberWouldBe', values: {day: would.date}}}
}
