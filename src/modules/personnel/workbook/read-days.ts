// Reads the cells with dates.
import {isNothing} from '#lib/tables'
import {addYears, type Day, readThaiDate} from '#thai'
import {type ColumnField, headingOf} from './columns.ts'
import {bad, good, message, type ReadCell} from './read-cell.ts'

const oldestYears = 100
const youngestYears = 15
const yearsAhead = 1

export function readDayCell(text: string, field: ColumnField): ReadCell<Day> {
  if (text === '') return bad(message('cell.missing', {column: headingOf(field)}), message('cell.writeDay'))
  const read = readThaiDate(text)
  return read.ok ? good(read.day) : bad(read.problem, message('cell.writeDay'))
}

/** Like `readDayCell`, but null if the cell is empty. */
export const readOptionalDayCell = (text: string, field: ColumnField): ReadCell<Day | null> =>
  isNothing(text) ? good(null) : readDayCell(text, field)

/** A birth date must not be in the future or over a hundred years ago. */
export function checkBirth(birth: Day, today: Day): ReadCell<Day> {
  if (birth > today) return bad(message('day.birthAhead', {day: birth}), message('day.checkYear'))
  if (birth < addYears(today, -oldestYears))
    return bad(message('day.birthTooLong', {day: birth}), message('day.checkYear'))
  return good(birth)
}

/** Service begins after childhood, and at most a year from today. `birth` is null if not known. */
export function checkEntry(entered: Day, birth: Day | null, today: Day): ReadCell<Day> {
  if (birth !== null && entered < addYears(birth, youngestYears))
    return bad(message('day.entryTooYoung', {day: entered, birth, years: youngestYears}), message('day.checkBoth'))
  if (entered > addYears(today, yearsAhead))
    return bad(message('day.entryAhead', {day: entered}), message('day.checkYear'))
  return good(entered)
}
