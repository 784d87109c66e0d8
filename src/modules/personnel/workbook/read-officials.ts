// Reads a personnel workbook. Each row gives an official, or is refused with a helpful reason.
import {formatCellAsText, type Sheet} from '#lib/sheets'
import {type ImportAnswers, readTable, type TableRow} from '#lib/tables'
import {type Day, fullName} from '#thai'
import {buildPersonnelImportFormat, buildPersonnelUpdateFormat, type PersonnelImportField} from './officials-form.ts'
import {createOfficialRowParser} from './read-row.ts'
import type {OfficialsWorkbookParseResult, ParsedOfficialRow, RejectedOfficialRow} from './reading.ts'
import type {ImportUnit} from './unit-lookup.ts'

export type WorkbookParseOptions = {
  units: readonly ImportUnit[]
  /** Today's date. It is used to check ages, to reject future dates and to choose the salary table in force. */
  today: Day
  answers?: ImportAnswers
  /** Reads the file as a sheet of updates, which needs no column but the national ID. */
  isUpdate?: boolean
}

/** Receives the rows one by one, in the order of the sheet. */
type RowHandler = {good(row: ParsedOfficialRow): void; refused(row: RejectedOfficialRow): void}

/** The result of parsing a workbook, without its rows. */
export type WorkbookParseSummary = Pick<OfficialsWorkbookParseResult, 'read' | 'warnings' | 'table' | 'isUpdate'>

export function readOfficialsTable(sheets: readonly Sheet[], options: WorkbookParseOptions) {
  const buildFormat = options.isUpdate ? buildPersonnelUpdateFormat : buildPersonnelImportFormat
  return readTable(sheets, buildFormat(options.units, options.today), options)
}

/** Reads all rows. It needs no database and changes nothing. */
export function parseOfficialSheets(
  sheets: readonly Sheet[],
  options: WorkbookParseOptions,
): OfficialsWorkbookParseResult {
  const rows: ParsedOfficialRow[] = []
  const refused: RejectedOfficialRow[] = []
  const frame = parseOfficialRowsWithCallback(sheets, options, {
    good: (row) => rows.push(row),
    refused: (row) => refused.push(row),
  })
  return assembleWorkbookParseResult(frame, rows, refused)
}

/** Combines a parse summary with its rows. Problems with the headings come before the problems of rows. */
export const assembleWorkbookParseResult = (
  frame: WorkbookParseSummary,
  rows: ParsedOfficialRow[],
  refused: RejectedOfficialRow[],
): OfficialsWorkbookParseResult => ({
  ...frame,
  rows,
  refused,
  problems: [...frame.table.problems, ...refused.flatMap(({problems}) => problems)],
})

/** Parses a personnel workbook like `parseOfficialSheets`, but passes each row to `taker` as soon as it is parsed. */
export function parseOfficialRowsWithCallback(
  sheets: readonly Sheet[],
  options: WorkbookParseOptions,
  taker: RowHandler,
): WorkbookParseSummary {
  const {reading, rows} = readOfficialsTable(sheets, options)
  const frame: WorkbookParseSummary = {read: rows.length, warnings: [], table: reading}
  if (options.isUpdate) frame.isUpdate = true
  const readRow = createOfficialRowParser(options)
  for (const row of rows) {
    const {read, problems, warnings} = readRow(row)
    if (read) {
      taker.good(read)
      frame.warnings.push(...warnings)
    } else taker.refused({row: row.place, ...personIn(row), problems})
  }
  return frame
}

const personIn = ({written: {title, firstName, surname, nationalId}}: TableRow<PersonnelImportField>) => ({
  name: fullName({
    title: formatCellAsText(title),
    firstName: formatCellAsText(firstName),
    surname: formatCellAsText(surname),
  }),
  nationalId: formatCellAsText(nationalId),
})
