// Reads one row of the workbook: an official, or everything that is wrong with it.

import {pastedAddress} from '#lib'
import {type CellProblem, isNothing, type Remark, type TableRow} from '#lib/tables'
import {addYears, type Day, readPhone, readThaiDate} from '#thai'
import {unusualValues} from '../official/unusual.ts'
import {isGroup} from '../unit/unit.ts'
import {readCivilPosition} from './civil-position.ts'
import {type ColumnField, columns, headingOf} from './columns.ts'
import {bad, good, message, type ReadCell, readOptionalText} from './read-cell.ts'
import {missing, readFirstNameCell, readIdCell, readSurnameCell, readTitleCell} from './read-person.ts'
import {readSalaryCell, readStatusCell} from './read-position.ts'
import type {OfficialField, OfficialRead, RowRead} from './reading.ts'
import {type FieldCells, rowCells} from './row-cells.ts'
import type {Unit} from './unit-lookup.ts'


const oldestYears = 100
const youngestYears = 15
const yearsAhead = 1

function readDayCell(text: string, field: ColumnField): ReadCell<Day> {
  if (text === '') return bad(message('cell.missing', {column: headingOf(field)}), message('cell.writeDay'))
  const read = readThaiDate(text)
  return read.ok ? good(read.day) : bad(read.problem, message('cell.writeDay'))
}

/** Like `readDayCell`, but null if the cell is empty. */
const readOptionalDayCell = (text: string, field: ColumnField): ReadCell<Day | null> =>
  isNothing(text) ? good(null) : readDayCell(text, field)

/** A birth date must not be in the future or over a hundred years ago. */
function checkBirth(birth: Day, today: Day): ReadCell<Day> {
  if (birth > today) return bad(message('day.birthAhead', {day: birth}), message('day.checkYear'))
  if (birth < addYears(today, -oldestYears))
    return bad(message('day.birthTooLong', {day: birth}), message('day.checkYear'))
  return good(birth)
}

/**
 * Checks that the first appointment is at age 15 or later, and at most a year from today. `birth` is null if unknown.
 */
function checkEntry(entered: Day, birth: Day | null, today: Day): ReadCell<Day> {
  if (birth !== null && entered < addYears(birth, youngestYears))
    return bad(message('day.entryTooYoung', {day: entered, birth, years: youngestYears}), message('day.checkBoth'))
  if (entered > addYears(today, yearsAhead))
    return bad(message('day.entryAhead', {day: entered}), message('day.checkYear'))
  return good(entered)
}


/** An e-mail address without what was pasted around it. It must have a name, an @ and a domain. */
function readEmailCell(cell: string): ReadCell<string | null> {
  const text = readOptionalText(cell)
  if (!text.ok || text.value === null) return text
  const address = pastedAddress(text.value)
  if (/^[^\s@]+@[^\s@]+$/.test(address)) return good(address)
  return bad(message('email.unreadable', {value: text.value}), message('email.write'))
}

/** The result of parsing a row. `read` is null if any cell was rejected. */
type RowOutcome = {read: RowRead | null; problems: CellProblem[]; warnings: Remark[]}

const placeOfColumn = ({column}: CellProblem) => columns.findIndex(({heading}) => heading === column)

/** Creates a parser for workbook rows, which reports all invalid cells of a row. */
export function rowReader({units, today}: {units: readonly Unit[]; today: Day}) {
  const groups = new Set(units.filter(isGroup).map(({id}) => id))
  const presentIn = presentFields()
  return (row: TableRow<ColumnField | 'besideName'>): RowOutcome => {
    const cells = rowCells(row)
    const {cell, take, has, problems, warnings} = cells
    if (row.alone) return {read: null, problems, warnings}
    const position = readCivilPosition(cells)
    const unit = cell('unit') ? good(cell('group') || cell('unit')) : bad(missing('unit'), message('unit.write'))
    const {title, firstName, surname} = readPerson(cells)
    const {birthDate, enteredOn} = readDays(cells, today)
    const {personnelType, positionNumber, positionTitle, positionType, positionLevel} = position.fields
    const {salary, positionSince, education, phone, email, status} = readRest(cells)
    // The fields are listed explicitly, because spreading objects for 100,000 rows takes more time and memory.
    const official = {
      nationalId: take('nationalId', cell('nationalId') ? good(cell('nationalId')) : readIdCell('')),
      title,
      firstName,
      surname,
      birthDate,
      enteredOn,
      personnelType,
      positionNumber,
      positionTitle,
      positionType,
      positionLevel,
      unitId: take('unit', unit),
      salary,
      positionSince,
      education,
      phone,
      email,
      status,
    }
    problems.sort((one, other) => placeOfColumn(one) - placeOfColumn(other))
    if (!isWhole(official, problems)) return {read: null, problems, warnings}
    for (const unusual of unusualValues(null, official, today, false)) cells.warn(unusual.field, unusual.message)
    if (row.written.besideName) cells.warn('surname', message('surname.beside', {text: String(row.written.besideName)}))
    const present = presentIn((field) => has(field) || (field === 'positionType' && position.typeFromLevel))
    const groupOpen = !has('group') && !groups.has(official.unitId)
    return {read: {row: row.place, official, present, groupOpen, unfilled: position.unfilled}, problems, warnings}
  }
}

/**
 * Creates a function that lists the fields present in a row. The lists are cached, so that thousands of rows share one
 * array.
 */
function presentFields(): (has: (field: ColumnField) => boolean) => OfficialField[] {
  const lists = new Map<number, OfficialField[]>()
  return (has) => {
    const set = columns.reduce((bits, {field}) => bits * 2 + Number(has(field)), 0)
    const list =
      lists.get(set) ??
      columns.flatMap(({field}) => (field === 'group' || !has(field) ? [] : field === 'unit' ? 'unitId' : field))
    lists.set(set, list)
    return list
  }
}

/**
 * A type guard for a fully parsed official. Every invalid cell adds a problem, so all fields are set if there are no
 * problems.
 */
const isWhole = (
  official: {[Field in OfficialField]: OfficialRead[Field] | undefined},
  problems: readonly CellProblem[],
): official is OfficialRead => problems.length === 0

/** Reads the title and the names, each of which may depend on the others. */
export function readPerson({cell, take}: FieldCells) {
  const title = take('title', readTitleCell(cell('title'), cell('firstName')))
  const firstName = take('firstName', readFirstNameCell(cell('firstName'), title ?? null))
  return {title, firstName, surname: take('surname', readSurnameCell(cell('surname')))}
}

/** Reads the days of birth and entry, which must fit together. */
export function readDays({cell, take}: FieldCells, today: Day) {
  const born = take('birthDate', readDayCell(cell('birthDate'), 'birthDate'))
  const birthDate = born === undefined ? undefined : take('birthDate', checkBirth(born, today))
  const entered = take('enteredOn', readDayCell(cell('enteredOn'), 'enteredOn'))
  const enteredOn = entered === undefined ? undefined : take('enteredOn', checkEntry(entered, birthDate ?? null, today))
  return {birthDate, enteredOn}
}

/** Reads the cells that depend on no other. */
export const readRest = ({cell, take}: FieldCells) => ({
  salary: take('salary', readSalaryCell(cell('salary'))),
  positionSince: take('positionSince', readOptionalDayCell(cell('positionSince'), 'positionSince')),
  education: take('education', readOptionalText(cell('education'))),
  phone: take('phone', readOptionalText(readPhone(cell('phone')))),
  email: take('email', readEmailCell(cell('email'))),
  status: take('status', readStatusCell(cell('status'))),
})
