// Parses the date in a cell, using the format determined for its column.
import {type Cell, formatCellAsText, isDateCell, serialToDateCell} from '#lib/sheets'
import {arabicDigits, type DateParsingHints, type Day, normaliseIdentifierNumber, readThaiDate} from '#thai'
import type {CellValueError} from './form.ts'
import {buildImportMessage} from './question-collector.ts'

/**
 * How to interpret the dates in an imported column. Each string field settles one ambiguity, such as whether the day or
 * the month comes first, and is null until that ambiguity is resolved.
 */
export type ColumnDateFormat = {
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
export function detectDateOrder(cell: Cell): 'dayFirst' | 'monthFirst' | 'either' | null {
  const found = typeof cell === 'string' && /^\D*(\d\d?)[^\p{L}\d]+(\d\d?)[^\p{L}\d]\D*\d/u.exec(arabicDigits(cell))
  if (!found || /^\W*[a-z]/i.test(cell)) return null
  const first = Number(found[1])
  const second = Number(found[2])
  if (first === second || Math.min(first, second) > 12 || Math.max(first, second) > 31) return null
  return first > 12 ? 'dayFirst' : second > 12 ? 'monthFirst' : 'either'
}

export type DateAmbiguity = 'shortYear' | 'serial' | 'dateCell'

/**
 * Whether a cell looks like a spreadsheet's date serial number: five digits for dates from 1927, or six if the year was
 * typed in the Buddhist Era.
 */
const isSerial = (cell: Cell): boolean =>
  /[\d๐-๙]{5}/.test(formatCellAsText(cell)) &&
  /^(?:[1-7]|2[0-7])\d{4}(?:\.\d+)?$/.test(normaliseIdentifierNumber(formatCellAsText(cell)))

export function classifyDateAmbiguity(cell: Cell): DateAmbiguity | null {
  if (typeof cell === 'object') return isDateCell(cell) ? 'dateCell' : null
  if (isSerial(cell)) return 'serial'
  if (typeof cell === 'number' || /[\d๐-๙]{4}/.test(cell)) return null
  const read = readThaiDate(cell, {monthFirst: detectDateOrder(cell) === 'monthFirst'})
  return !read.ok && read.problem.key.startsWith('date.twoDigitYear') ? 'shortYear' : null
}

const unansweredError: CellValueError = {
  problem: buildImportMessage('problem.dayWaits'),
  hint: buildImportMessage('problem.answerFirst'),
}
const writeDay = {key: 'workbook.cell.writeDay'}

export function parseCellDate(cell: Cell, form: ColumnDateFormat): Day | CellValueError {
  if (isDateCell(cell)) return form.dateCells === 'asShown' ? cell.date : recoverTypedDate(cell.date, form.dateCells)
  if (typeof cell === 'number' || isSerial(cell))
    return parseSerialDate(Number(normaliseIdentifierNumber(formatCellAsText(cell))), form)
  if (form.order === null && detectDateOrder(cell) !== null) return unansweredError
  return parseDateText(formatCellAsText(cell), {
    monthFirst: form.order === 'monthFirst',
    era: form.shortYear as DateParsingHints['era'],
  })
}

function parseDateText(text: string, format: DateParsingHints): Day | CellValueError {
  const read = readThaiDate(text, format)
  if (read.ok) return read.day
  const isNoDay = /^date\.no(Such|Leap)/.test(read.problem.key)
  return {problem: read.problem, hint: isNoDay ? {key: 'workbook.day.compareRecord'} : writeDay}
}

/**
 * Recovers the date that the user typed from a date that the spreadsheet misread, by swapping day and month or reading
 * the year as Buddhist.
 */
function recoverTypedDate(date: Day, answer: string | null): Day | CellValueError {
  if (answer === null) return unansweredError
  const [year = '', month, day] = date.split('-')
  return parseDateText(answer === 'swapped' ? `${month}/${day}/${year}` : `${day}/${month}/${year.slice(2)}`, {
    era: 'buddhist',
  })
}

function parseSerialDate(serial: number, form: ColumnDateFormat): Day | CellValueError {
  const would = serialToDateCell(serial, form.from1904, false)
  const problem = {key: 'workbook.day.number'}
  if (!('date' in would)) return {problem, hint: writeDay}
  if (form.serial === 'days' && isSerial(serial)) return would.date
  return {problem, hint: {key: 'workbook.day.numberWouldBe', values: {day: would.date}}}
}
