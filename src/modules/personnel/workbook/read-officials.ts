// Reads a personnel workbook. Each row gives an official, or is refused with a helpful reason.
import {type Sheet, textOf} from '#lib/sheets'
import {type Answers, readTable, type TableRow} from '#lib/tables'
import {type Day, fullName} from '#thai'
import {officialsForm, type TableField} from './officials-form.ts'
import {rowReader} from './read-row.ts'
import type {RefusedRow, RowRead, WorkbookReading} from './reading.ts'
import type {Unit} from './unit-lookup.ts'

export type ReadingOptions = {
  units: readonly Unit[]
  /** Today, for ages, future days and the salary table in force. */
  today: Day
  answers?: Answers
}

/** Receives the rows one by one, in the order of the sheet. */
type RowTaker = {good(row: RowRead): void; refused(row: RefusedRow): void}

/** The result of parsing a workbook, without its rows. */
export type ReadingFrame = Pick<WorkbookReading, 'read' | 'warnings' | 'table'>

export const officialsTable = (sheets: readonly Sheet[], options: ReadingOptions) =>
  readTable(sheets, officialsForm(options.units, options.today), options)

/** Reads all rows. It needs no database and changes nothing. */
export function readOfficials(sheets: readonly Sheet[], options: ReadingOptions): WorkbookReading {
  const rows: RowRead[] = []
  const refused: RefusedRow[] = []
  const frame = readEachOfficial(sheets, options, {good: (row) => rows.push(row), refused: (row) => refused.push(row)})
  return wholeReading(frame, rows, refused)
}

/** Combines a parse summary with its rows. Problems with the headings come before the problems of rows. */
export const wholeReading = (frame: ReadingFrame, rows: RowRead[], refused: RefusedRow[]): WorkbookReading => ({
  ...frame,
  rows,
  refused,
  problems: [...frame.table.problems, ...refused.flatMap(({problems}) => problems)],
})

/** Parses a personnel workbook like `parseOfficialSheets`, but passes each row to `taker` as soon as it is parsed. */
export function readEachOfficial(sheets: readonly Sheet[], options: ReadingOptions, taker: RowTaker): ReadingFrame {
  const {reading, rows} = officialsTable(sheets, options)
  const frame: ReadingFrame = {read: rows.length, warnings: [], table: reading}
  const readRow = rowReader(options)
  for (const row of rows) {
    const {read, problems, warnings} = readRow(row)
    if (read) {
      taker.good(read)
      frame.warnings.push(...warnings)
    } else taker.refused({row: row.place, ...personIn(row), problems})
  }
  return frame
}

const personIn = ({written: {title, firstName, surname, nationalId}}: TableRow<TableField>) => ({
  name: fullName({title: textOf(title), firstName: textOf(firstName), surname: textOf(surname)}),
  nationalId: textOf(nationalId),
})
