// Reads the day in a cell, in the form that was settled for its column.
import {type Cell, isDateCell, serialDay, textOf} from '#lib/sheets'
import {arabicDigits, type DateConvention, type Day, plainNumber, readThaiDate} from '#thai'
import {message} from './asking.ts'
import type {Wrong} from './form.ts'

/** Each is the answer to a question; null while that is open. */
export type DayForm = {
  order: string | null
  shortYear: string | null
  serial: string | null
  dateCells: string | null
  from1904: boolean
}

/** Which of day and month a date in digits shows to be first; null for other cells, and where it does not matter. */
export function orderShown(cell: Cell): 'dayFirst' | 'monthFirst' | 'either' | null {
  const found = typeof cell === 'string' && /^\D*(\d\d?)[^\p{L}\d]+(\d\d?)[^\p{L}\d]\D*\d/u.exec(arabicDigits(cell))
  if (!found || /^\W*[a-z]/i.test(cell)) return null
  const first = Number(found[1])
  const second = Number(found[2])
  if (first === second || Math.min(first, second) > 12 || Math.max(first, second) > 31) return null
  return first > 12 ? 'dayFirst' : second > 12 ? 'monthFirst' : 'either'
}

export type Oddity = 'shortYear' | 'serial' | 'dateCell'

/** Five digits count the days from 1927 on; six those of a year that was typed in the Buddhist Era. */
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

/** Undoes what a spreadsheet made of a typed day. */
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
