// Reads a table that is too large to be held: found and matched in an outline of its sheets, then read row by row.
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
 * Gives `take` the rows that `readTable` gives, for a form without `unique` columns and words from titles.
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

/** Enough to match the columns of a further table; printed pages repeat the same headings thousands of times. */
const beneath = {first: 60, again: 3}

/** A sheet's first rows, and each later one that may be headings, with some rows beneath it. */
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

/** The last row of its headings, and the first of the next table's. */
function boundsOf({sheet, head, rows}: Part): [number, number] {
  const after = head.at(-1)?.row ?? (rows[0]?.row ?? 1) - 1
  const last = rows.at(-1)?.row ?? after
  return [after, sheet.rows.find((row) => row.row > last && filledCells(row).length > 1)?.row ?? end]
}

/** A year has few days, so equal cells are kept once. */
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
