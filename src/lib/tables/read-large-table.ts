// Reads a table that is too large to keep in memory. Its columns are matched on a sample of each sheet, and its rows
// are then read one at a time.
import {
  type Cell,
  isDateCell,
  iterateRowsBetween,
  type PackedRows,
  type Row,
  type Sheet,
  tooManyRowsRefusal,
} from '#lib/sheets'
import type {Day} from '#thai'
import {isPossibleHeadingRow} from './find-tables.ts'
import type {ImportTableDefinition} from './form.ts'
import {createHeadingReader, type HeadingReader} from './headings.ts'
import {listNonEmptyCells} from './lines.ts'
import {readValueAcrossCells} from './match-columns.ts'
import {type SelectedTable, selectImportTables} from './parts.ts'
import {createQuestionCollector} from './question-collector.ts'
import {createRowWarningTracker, resolveTableDateFormats} from './read-table.ts'
import {encodeRowPosition, type ImportAnswers, type TableReadReport} from './reading.ts'
import {iterateTableRecords} from './records.ts'
import {createImportRowParser, type TableRow} from './rows.ts'

const end = Number.POSITIVE_INFINITY

/**
 * Like `readTable`, but passes each row to `take` instead of returning them all. It does not support `unique` columns
 * or values from titles.
 * @throws Refusal too-large
 */
export function readLargeTable<F extends string>(
  workbook: readonly Sheet[],
  declared: ImportTableDefinition<F>,
  {answers = {}, today}: {answers?: ImportAnswers; today: Day},
  take: (row: TableRow<F>) => void,
): TableReadReport {
  const form = declared as ImportTableDefinition
  const questions = createQuestionCollector(answers)
  const reader = createHeadingReader(form, answers)
  const outlines = workbook.map((sheet) => sampleSheet(sheet, reader))
  const {parts, sheets, problems} = selectImportTables(outlines, form, questions)
  const rowsOf = (part: SelectedTable) =>
    iterateRowsBetween(workbook[outlines.indexOf(part.sheet)]!, ...findRowBounds(part))
  const days = resolveTableDateFormats(parts, today, questions, (part, places) =>
    collectColumnCells(rowsOf(part), places),
  )
  const marks = createRowWarningTracker()
  const {maxRows = end} = form
  let count = 0
  for (const [at, part] of parts.entries()) {
    const read = createImportRowParser(part, form.columns, days[at]!, questions)
    const records = iterateTableRecords(part, rowsOf(part), form, questions, (left) =>
      marks.add(left.kind, part, left.row),
    )
    for (const record of records) {
      if (++count > maxRows) throw tooManyRowsRefusal(maxRows)
      marks.addRecord(part, record)
      const row = read(record)
      if (row) take(row)
      else marks.answered(encodeRowPosition(part.sheetAt, record.row.row))
    }
  }
  marks.tell(sheets, questions)
  return {sheets, problems, ...questions.finish()}
}

/**
 * How many rows to sample below a heading row of a large sheet: `first` if the heading is new, `again` if it was seen
 * before. `again` is small, because printed reports repeat their headings thousands of times.
 */
const sampledRowCounts = {first: 60, again: 3}

/** Samples a sheet: its first rows, and each later row that may hold headings, with some rows beneath it. */
function sampleSheet(sheet: Sheet, reader: HeadingReader): Sheet {
  const rows = [...sheet.rows]
  const met = new Set<string>()
  let wanted = sampledRowCounts.first
  const matters = ({hasWords}: PackedRows) => hasWords || wanted > 0
  for (const row of iterateRowsBetween(sheet, rows.at(-1)?.row ?? 0, end, matters)) {
    if (isPossibleHeadingRow(row, reader)) {
      const text = JSON.stringify(row.cells)
      wanted = Math.max(wanted, 1 + (met.has(text) ? sampledRowCounts.again : sampledRowCounts.first))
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
function findRowBounds({sheet, head, rows}: SelectedTable): [number, number] {
  const after = head.at(-1)?.row ?? (rows[0]?.row ?? 1) - 1
  const last = rows.at(-1)?.row ?? after
  return [after, sheet.rows.find((row) => row.row > last && listNonEmptyCells(row).length > 1)?.row ?? end]
}

/** Collects all cells of the given date columns. Dates repeat often, so equal cells share one object to save memory. */
function collectColumnCells(rows: Iterable<Row>, columns: readonly (readonly number[])[]): Cell[][] {
  const all = columns.map((): Cell[] => [])
  const dates = new Map<Cell, Cell>()
  const others = new Map<Cell, Cell>()
  for (const {cells} of columns.length > 0 ? rows : [])
    for (const [at, places] of columns.entries()) {
      const cell = readValueAcrossCells(cells, places)
      all[at]!.push(isDateCell(cell) ? dates.getOrInsert(cell.date, cell) : others.getOrInsert(cell, cell))
    }
  return all
}
