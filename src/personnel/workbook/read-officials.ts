// Reads a personnel workbook. Each row gives an official, or is refused with a helpful reason.
import {type Row, type Sheet, textOf} from '../../platform/sheets/cell.ts'
import type {Day} from '../../platform/thai/day.ts'
import {cellReaders} from './cell-readers.ts'
import {type ColumnField, headingOf} from './columns.ts'
import {readHeadings} from './headings.ts'
import {isEmpty, message, type ReadCell} from './read-cell.ts'
import {readIdCell} from './read-person.ts'
import {isNoOfficial, type RowContext, readRow} from './read-row.ts'
import type {CellProblem, OfficialField, ReadingWarning, RefusedRow, RowRead, WorkbookReading} from './reading.ts'
import {type Unit, unitLookup} from './unit-lookup.ts'

export type ReadingOptions = {
  /** The units that officials may belong to. */
  units: readonly Unit[]
  /** Today, for ages, future days and the salary table in force. */
  today: Day
}

/** Receives the rows one by one, in the order of the sheet. */
export type RowTaker = {good(row: RowRead): void; refused(row: RefusedRow): void}

/** A reading without its rows. Its problems are only those of the headings. */
export type ReadingFrame = Omit<WorkbookReading, 'rows' | 'refused'>

/** Reads all rows. It needs no database and changes nothing. */
export function readOfficials(sheet: Sheet, options: ReadingOptions): WorkbookReading {
  const rows: RowRead[] = []
  const refused: RefusedRow[] = []
  const frame = readEachOfficial(sheet, options, {good: (row) => rows.push(row), refused: (row) => refused.push(row)})
  return wholeReading(frame, rows, refused)
}

/** Puts a frame and its rows together. The problems of the headings come before those of the rows. */
export const wholeReading = (frame: ReadingFrame, rows: RowRead[], refused: RefusedRow[]): WorkbookReading => ({
  ...frame,
  rows,
  refused,
  problems: [...frame.problems, ...refused.flatMap(({problems}) => problems)],
})

/** Like `readOfficials`, but passes on each row as soon as it is read and keeps none. */
export function readEachOfficial(sheet: Sheet, {units, today}: ReadingOptions, taker: RowTaker): ReadingFrame {
  const {texts, places, problems, warnings} = readHeadings(sheet)
  const frame: ReadingFrame = {read: 0, problems, warnings, headings: texts}
  if (problems.length > 0) return frame
  const readers = cellReaders(unitLookup(units))
  const context = {places, present: presentFields(places), readers, today, from1904: sheet.from1904}
  const rows = officialRows(sheet, context, warnings)
  const ids = rows.map(({cells}) => readIdCell(cells[places.get('nationalId')!] ?? null))
  const repeated = repeatedIds(rows, ids)
  for (const [at, row] of rows.entries()) {
    const outcome = readRow(row, ids[at]!, context)
    const others = repeated.get(idOf(ids[at]!))
    const all = others ? [repeatedId(row, others, context), ...outcome.problems] : outcome.problems
    if (outcome.read && all.length === 0) {
      taker.good(outcome.read)
      warnings.push(...outcome.warnings)
    } else taker.refused({row: row.row, cells: texts.map((_text, place) => textOf(row.cells[place])), problems: all})
  }
  return {...frame, read: rows.length}
}

const idOf = (id: ReadCell<string>): string => (id.ok ? id.value : '')

/** The fields for which the file has columns. */
function presentFields(places: ReadonlyMap<ColumnField, number>): OfficialField[] {
  const fields = [...places.keys()].map((field) => (field === 'unit' ? 'unitId' : field))
  return fields.filter((field) => field !== 'group')
}

/** The rows with officials. Totals and notes are skipped with a warning, blank rows without one. */
function officialRows(sheet: Sheet, {places}: RowContext, warnings: ReadingWarning[]): Row[] {
  return sheet.rows.filter((row) => {
    if (row.row === 1 || row.cells.every(isEmpty)) return false
    if (!isNoOfficial(row, places)) return true
    warnings.push({row: row.row, problem: message('row.noOfficial')})
    return false
  })
}

/** The rows of each national id that appears more than once. */
function repeatedIds(rows: readonly Row[], ids: readonly ReadCell<string>[]): Map<string, number[]> {
  const found = new Map<string, number[]>()
  ids.forEach((id, at) => {
    if (id.ok) found.set(id.value, [...(found.get(id.value) ?? []), rows[at]!.row])
  })
  for (const [id, numbers] of found) if (numbers.length === 1) found.delete(id)
  return found
}

const mostRowsNamed = 10

function repeatedId({row, cells}: Row, rows: readonly number[], {places}: RowContext): CellProblem {
  const others = rows
    .filter((each) => each !== row)
    .slice(0, mostRowsNamed)
    .join(', ')
  return {
    row,
    column: headingOf('nationalId'),
    value: textOf(cells[places.get('nationalId')!]),
    problem: message('id.repeated', {rows: others}),
    hint: message('id.keepOne'),
  }
}
