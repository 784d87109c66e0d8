// Reads a table that is too large to keep in memory. Its columns are matched on a sample of each sheet, and its rows
// are then read one at a time.
import {type Cell, isDateCell, type Packed, type Row, rowsBetween, type Sheet, tooManyRows} from '#lib/sheets'
import type {Day} from '#thai'
import {asking} from './asking.ts'
import {mayBeHeadings} from './find-tables.ts'
import type {TableForm} from './form.ts'
import {type HeadingReader, headingReader} from './headings.ts'
import {filledCells} from './lines.ts'
import {cellAt} from './match-columns.ts'
import {type Part, partsOf} from './parts.ts'
import {daysOf, rowMarks} from './read-table.ts'
import {type Answers, placeOf, type Reading} from './reading.ts'
import {eachRecord} from './records.ts'
import {rowReader, type TableRow} from './rows.ts'

const end = Number.POSITIVE_INFINITY

/**
 * Like `readTable`, but passes each row to `take` instead of returning them all. It does not support `unique` columns
 * or values from titles.
 * @throws Refusal too-large
 */
export function readLargeTable<F extends string>(
  workbook: readonly Sheet[],
  declared: TableForm<F>,
  {answers = {}, today}: {answers?: Answers; today: Day},
  take: (row: TableRow<F>) => void,
): Reading {
  const form = declared as TableForm
  const params = asking(answers)
  const reader = headingReader(form, answers)
  const outlines = workbook.map((sheet) => outlineOf(sheet, reader))
  const {parts, sheets, problems} = partsOf(outlines, form, params)
  const rowsOf = (part: Part) => rowsBetween(workbook[outlines.indexOf(part.sheet)]!, ...boundsOf(part))
  const days = daysOf(parts, today, params, (part, places) => cellsIn(rowsOf(part), places))
  const marks = rowMarks()
  const {mostRows = end} = form
  let count = 0
  for (const [at, part] of parts.entries()) {
    const read = rowReader(part, form.columns, days[at]!, params)
    const records = eachRecord(part, rowsOf(part), form, params, (left) => marks.add(left.kind, part, left.row))
    for (const record of records) {
      if (++count > mostRows) throw tooManyRows(mostRows)
      marks.addRecord(part, record)
      const row = read(record)
      if (row) take(row)
      else marks.answered(placeOf(part.sheetAt, record.row.row))
    }
  }
  marks.tell(sheets, params)
  return {sheets, problems, ...params.finish()}
}

/**
 * The number of rows sampled beneath new headings (`first`) and repeated headings (`again`). Printed reports repeat
 * their headings thousands of times.
 */
const beneath = {first: 60, again: 3}

/** Samples a sheet: its first rows, and each later row that may hold headings, with some rows beneath it. */
function outlineOf(sheet: Sheet, reader: HeadingReader): Sheet {
  const rows = [...sheet.rows]
  const met = new Set<string>()
  let wanted = beneath.first
  const matters = ({hasWords}: Packed) => hasWords || wanted > 0
  for (const row of rowsBetween(sheet, rows.at(-1)?.row ?? 0, end, matters)) {
    if (mayBeHeadings(row, reader)) {
      const text = JSON.stringify(row.cells)
      wanted = Math.max(wanted, 1 + (met.has(text) ? beneath.again : beneath.first))
      met.add(text)
    }
    if (wanted > 0) rows.push(row)
    wanted -= 1
  }
  return {...sheet, rows}
}

/**
 * Returns the row numbers that enclose a table's data: its last heading row, and the next table's first heading row.
 */
function boundsOf({sheet, head, rows}: Part): [number, number] {
  const after = head.at(-1)?.row ?? (rows[0]?.row ?? 1) - 1
  const last = rows.at(-1)?.row ?? after
  return [after, sheet.rows.find((row) => row.row > last && filledCells(row).length > 1)?.row ?? end]
}

/** Collects all cells of the given date columns. Dates repeat often, so equal cells share one object to save memory. */
function cellsIn(rows: Iterable<Row>, columns: readonly (readonly number[])[]): Cell[][] {
  const all = columns.map((): Cell[] => [])
  const dates = new Map<Cell, Cell>()
  const others = new Map<Cell, Cell>()
  for (const {cells} of columns.length > 0 ? rows : [])
    for (const [at, places] of columns.entries()) {
      const cell = cellAt(cells, places)
      all[at]!.push(isDateCell(cell) ? dates.getOrInsert(cell.date, cell) : others.getOrInsert(cell, cell))
    }
  return all
}
