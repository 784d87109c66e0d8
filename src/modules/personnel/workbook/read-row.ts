// Reads one row of the workbook: an official, or everything that is wrong with it.

import {parsePastedAddress} from '#lib'
import {formatCellAsText} from '#lib/sheets'
import {type CellProblem, type ImportRemark, isBlankOrDash, type TableRow} from '#lib/tables'
import {addYears, cleanText, type Day, readPhone, readThaiDate} from '#thai'
import {isTooYoungToEnter, minEntryAgeYears} from '../official/official.invariants.ts'
import {findUnusualOfficialValues} from '../official/unusual.ts'
import {isSubunitWithinOffice} from '../unit/unit.ts'
import {readCivilServantPosition} from './civil-position.ts'
import {type PersonnelColumnField, personnelColumnHeading, personnelWorkbookColumns} from './columns.ts'
import {
  buildWorkbookImportMessage,
  type CellParseResult,
  invalidCell,
  readOptionalText,
  validCell,
} from './read-cell.ts'
import {
  missingCellMessage,
  readFirstNameCell,
  readNationalIdCell,
  readSurnameCell,
  readTitleCell,
} from './read-person.ts'
import {readSalaryCell, readStatusCell} from './read-position.ts'
import type {OfficialField, ParsedOfficial, ParsedOfficialRow} from './reading.ts'
import {createRowCellReader, type OfficialFieldReader} from './row-cells.ts'
import type {ImportUnit} from './unit-lookup.ts'

const maxAgeYears = 100
const yearsAhead = 1

function readDayCell(text: string, field: PersonnelColumnField): CellParseResult<Day> {
  if (text === '')
    return invalidCell(
      buildWorkbookImportMessage('cell.missing', {column: personnelColumnHeading(field)}),
      buildWorkbookImportMessage('cell.writeDay'),
    )
  const read = readThaiDate(text)
  return read.ok ? validCell(read.day) : invalidCell(read.problem, buildWorkbookImportMessage('cell.writeDay'))
}

/** Like `readDayCell`, but null if the cell is empty. */
const readOptionalDayCell = (text: string, field: PersonnelColumnField): CellParseResult<Day | null> =>
  isBlankOrDash(text) ? validCell(null) : readDayCell(text, field)

/** A birth date must not be in the future or over a hundred years ago. */
function checkBirth(birth: Day, today: Day): CellParseResult<Day> {
  if (birth > today)
    return invalidCell(
      buildWorkbookImportMessage('day.birthAhead', {day: birth}),
      buildWorkbookImportMessage('day.checkYear'),
    )
  if (birth < addYears(today, -maxAgeYears))
    return invalidCell(
      buildWorkbookImportMessage('day.birthTooLong', {day: birth}),
      buildWorkbookImportMessage('day.checkYear'),
    )
  return validCell(birth)
}

/**
 * Checks that the first appointment is at age 15 or later, and at most a year from today. `birth` is null if unknown.
 */
function checkEntry(entered: Day, birth: Day | null, today: Day): CellParseResult<Day> {
  if (birth !== null && isTooYoungToEnter(birth, entered))
    return invalidCell(
      buildWorkbookImportMessage('day.entryTooYoung', {day: entered, birth, years: minEntryAgeYears}),
      buildWorkbookImportMessage('day.checkBoth'),
    )
  if (entered > addYears(today, yearsAhead))
    return invalidCell(
      buildWorkbookImportMessage('day.entryAhead', {day: entered}),
      buildWorkbookImportMessage('day.checkYear'),
    )
  return validCell(entered)
}

/** An e-mail address without what was pasted around it. It must have a name, an @ and a domain. */
function readEmailCell(cell: string): CellParseResult<string | null> {
  const text = readOptionalText(cell)
  if (!text.ok || text.value === null) return text
  const address = parsePastedAddress(text.value)
  if (/^[^\s@]+@[^\s@]+$/.test(address)) return validCell(address)
  return invalidCell(
    buildWorkbookImportMessage('email.unreadable', {value: text.value}),
    buildWorkbookImportMessage('email.write'),
  )
}

/** The result of parsing a row. `read` is null if any cell was rejected. */
type RowOutcome = {read: ParsedOfficialRow | null; problems: CellProblem[]; warnings: ImportRemark[]}

const placeOfColumn = ({column}: CellProblem) => personnelWorkbookColumns.findIndex(({heading}) => heading === column)

const requiredFields = personnelWorkbookColumns.flatMap(({field, required}) => (required ? field : []))

/** Makes a reader give '' for the required columns that a sheet of updates lacks, instead of refusing them as empty. */
const skipAbsentCells = (cells: OfficialFieldReader, absent: readonly PersonnelColumnField[]): OfficialFieldReader => ({
  ...cells,
  take: <Value>(field: PersonnelColumnField, read: CellParseResult<Value>) =>
    absent.includes(field) ? ('' as Value) : cells.take(field, read),
})

type Row = TableRow<PersonnelColumnField | 'besideName'>

/** These fields always have a value, and a whole workbook gives them a default. */
const unclearableFields = ['personnelType', 'status']

/** In a sheet of updates, an empty cell changes nothing. Only a dash clears a value. */
function omitEmptyCells(row: Row): Row {
  const isEmpty = ([field, value]: [string, string]) => {
    const written = cleanText(formatCellAsText(row.written[field as PersonnelColumnField]))
    if (unclearableFields.includes(field) && written !== '' && isBlankOrDash(written)) return true
    return value === '' && written === '' && field !== 'nationalId'
  }
  return {...row, values: Object.fromEntries(Object.entries(row.values).filter((entry) => !isEmpty(entry)))}
}

type RowParserOptions = {units: readonly ImportUnit[]; today: Day; isUpdate?: boolean}

/** Creates a parser for workbook rows, which reports all invalid cells of a row. */
export function createOfficialRowParser({units, today, isUpdate}: RowParserOptions) {
  const groups = new Set(units.filter(isSubunitWithinOffice).map(({id}) => id))
  const presentIn = presentFields()
  return (sent: Row): RowOutcome => {
    const row = isUpdate ? omitEmptyCells(sent) : sent
    const cells = createRowCellReader(row)
    const {cell, take, has, problems, warnings} = cells
    if (row.alone) return {read: null, problems, warnings}
    const update = isUpdate && {
      absent: requiredFields.filter((field) => !has(field)),
      group: has('unit') ? undefined : row.values.group,
    }
    const required = update ? skipAbsentCells(cells, update.absent) : cells
    const position = readCivilServantPosition(cells)
    const unit = cell('unit')
      ? validCell(cell('group') || cell('unit'))
      : invalidCell(missingCellMessage('unit'), buildWorkbookImportMessage('unit.write'))
    const {title, firstName, surname} = readNameCells(required)
    const {birthDate, enteredOn} = readBirthAndEntryDates(required, today)
    const {personnelType, positionNumber, positionTitle, positionType, positionLevel} = position.fields
    const {salary, positionSince, education, phone, email, status} = readRemainingOfficialCells(cells)
    // The fields are listed explicitly, because spreading objects for 100,000 rows takes more time and memory.
    const official = {
      nationalId: take('nationalId', cell('nationalId') ? validCell(cell('nationalId')) : readNationalIdCell('')),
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
      unitId: required.take('unit', unit),
      salary,
      positionSince,
      education,
      phone,
      email,
      status,
    }
    problems.sort((one, other) => placeOfColumn(one) - placeOfColumn(other))
    if (!isWhole(official, problems)) return {read: null, problems, warnings}
    for (const unusual of findUnusualOfficialValues(null, official, today, false))
      cells.warn(unusual.field, unusual.message)
    if (row.written.besideName)
      cells.warn('surname', buildWorkbookImportMessage('surname.beside', {text: String(row.written.besideName)}))
    const present = presentIn((field) => has(field) || (field === 'positionType' && position.typeFromLevel))
    const groupOpen = !has('group') && !groups.has(official.unitId)
    const read = {row: row.place, official, present, groupOpen, unfilled: position.unfilled}
    return {read: update ? {...read, update} : read, problems, warnings}
  }
}

/**
 * Creates a function that lists the fields present in a row. The lists are cached, so that thousands of rows share one
 * array.
 */
function presentFields(): (has: (field: PersonnelColumnField) => boolean) => OfficialField[] {
  const lists = new Map<number, OfficialField[]>()
  return (has) => {
    const set = personnelWorkbookColumns.reduce((bits, {field}) => bits * 2 + Number(has(field)), 0)
    const list =
      lists.get(set) ??
      personnelWorkbookColumns.flatMap(({field}) =>
        field === 'group' || !has(field) ? [] : field === 'unit' ? 'unitId' : field,
      )
    lists.set(set, list)
    return list
  }
}

/**
 * A type guard for a fully parsed official. Every invalid cell adds a problem, so all fields are set if there are no
 * problems.
 */
const isWhole = (
  official: {[Field in OfficialField]: ParsedOfficial[Field] | undefined},
  problems: readonly CellProblem[],
): official is ParsedOfficial => problems.length === 0

/**
 * Parses a row's title, first name and surname. The title and first name are parsed together, because each cell can
 * affect how the other is read.
 */
export function readNameCells({cell, take}: OfficialFieldReader) {
  const title = take('title', readTitleCell(cell('title'), cell('firstName')))
  const firstName = take('firstName', readFirstNameCell(cell('firstName'), title ?? null))
  return {title, firstName, surname: take('surname', readSurnameCell(cell('surname')))}
}

/**
 * Parses an official's date of birth and date of entering government service, and checks that the two dates are
 * consistent.
 */
export function readBirthAndEntryDates({cell, take}: OfficialFieldReader, today: Day) {
  const born = take('birthDate', readDayCell(cell('birthDate'), 'birthDate'))
  const birthDate = born === undefined ? undefined : take('birthDate', checkBirth(born, today))
  const entered = take('enteredOn', readDayCell(cell('enteredOn'), 'enteredOn'))
  const enteredOn = entered === undefined ? undefined : take('enteredOn', checkEntry(entered, birthDate || null, today))
  return {birthDate, enteredOn}
}

/**
 * Parses the cells that can be validated without looking at other cells, such as salary, education and phone number.
 */
export const readRemainingOfficialCells = ({cell, take}: OfficialFieldReader) => ({
  salary: take('salary', readSalaryCell(cell('salary'))),
  positionSince: take('positionSince', readOptionalDayCell(cell('positionSince'), 'positionSince')),
  education: take('education', readOptionalText(cell('education'))),
  phone: take('phone', readOptionalText(readPhone(cell('phone')))),
  email: take('email', readEmailCell(cell('email'))),
  status: take('status', readStatusCell(cell('status'))),
})
