// Reads the records of one table into rows of clean values.
import {type Cell, formatCellAsText} from '#lib/sheets'
import type {ColumnDateFormat} from './days.ts'
import {type Column, splitCellIntoFields, type UnknownValueError} from './form.ts'
import {readValueAcrossCells} from './match-columns.ts'
import type {SelectedTable} from './parts.ts'
import {buildImportMessage, buildTranslatedAnswerChoices, type QuestionCollector} from './question-collector.ts'
import {type CellProblem, encodeRowPosition, formatRowPositions} from './reading.ts'
import type {TableRecord} from './records.ts'
import {cleanCell, isBlankOrDash, isEmptyCell} from './texts.ts'
import {createCellValueParser} from './values.ts'

export type TableRow<F extends string = string> = {
  /** The row's position in the workbook. `decodeRowPosition` turns it into a sheet and row number. */
  place: number
  /**
   * The normalised values, as a form would submit them: dates as `YYYY-MM-DD`, choices by their values. An empty or
   * invalid cell is '', and a column that the table lacks is absent.
   */
  values: Partial<Record<F, string>>
  /** The original cells from the file. */
  written: Partial<Record<F, Cell>>
  problems: readonly CellProblem[]
  /** Set if the row is rejected for a single error that makes its other cells irrelevant. */
  alone?: true
}

const none: readonly CellProblem[] = []

/**
 * Creates a parser for a table's records, which must be passed in order. It returns null for a record that is to be
 * skipped.
 */
export function createImportRowParser(
  part: SelectedTable,
  columns: readonly Column[],
  days: ReadonlyMap<string, ColumnDateFormat>,
  asking: QuestionCollector,
) {
  const readers = columns
    .filter(({gives, field}) => !gives || part.given.has(field))
    .map((column) => ({column, read: createCellValueParser(column, days.get(column.field), asking)}))
  // Copies of one template object use far less memory than objects built field by field.
  const blank = Object.fromEntries(part.matched.flatMap(({column}) => (column ? [[column.field, '']] : [])))
  const writtenOf = cellsByField(part, columns, blank, asking)
  return (record: TableRecord): TableRow | null => {
    const written = writtenOf(record)
    const row: TableRow = {
      place: encodeRowPosition(part.sheetAt, record.row.row),
      values: {...blank},
      written,
      problems: none,
    }
    const earlier = (field: string) => row.values[field] || (isBlankOrDash(cleanCell(written[field])) ? '' : null)
    for (const {column, read} of readers) {
      const {field, within} = column
      const cell = written[field]
      if (cell === undefined) continue
      const fixed =
        column.applies?.(row.values) === false ? cleanCell(cell) : cell === null ? part.whole.get(field) : undefined
      const value = fixed ?? read(cell, within ? earlier(within) : '')
      if (value === null) return null
      row.values[field] = typeof value === 'string' ? value : ''
      if (typeof value !== 'string') refuse(row, column, value)
      if (row.alone) break
    }
    for (const {column, at} of record.waits ? part.matched : [])
      if (column && record.waits?.includes(at))
        refuse(row, column, {
          problem: buildImportMessage('problem.mayContinue'),
          hint: buildImportMessage('problem.answerFirst'),
        })
    return row
  }
}

function refuse(row: TableRow, {field, heading}: Column, {problem, hint, alone}: UnknownValueError): void {
  const found = {row: row.place, column: heading, value: formatCellAsText(row.written[field]), problem, hint}
  row.problems = alone ? [found] : [...row.problems, found]
  if (alone) row.alone = true
}

/**
 * Creates a function that maps the cells of a spreadsheet row to import fields. One cell may be split into several
 * fields. A field without a value may take it from a row above.
 */
function cellsByField(
  {matched, whole}: SelectedTable,
  columns: readonly Column[],
  blank: object,
  asking: QuestionCollector,
) {
  const own = matched.flatMap(({column, places}) => (column ? [{field: column.field, places}] : []))
  const splitting = columns.filter(({split}) => split)
  const between = columns.filter((column) => column.between)
  const above: Record<string, Cell> = {}
  function fromAbove({field, heading: column}: Column): Cell {
    if (above[field] === undefined || whole.has(field)) return null
    const question = {id: `above:${field}`, asks: buildImportMessage('ask.above', {column}), column}
    return asking.ask({...question, choices: () => buildTranslatedAnswerChoices('asAbove', 'notAbove')}) === 'asAbove'
      ? above[field]
      : null
  }
  return ({cells, carried}: TableRecord): TableRow['written'] => {
    const written: TableRow['written'] = {...blank}
    for (const {field, places} of own) written[field] = readValueAcrossCells(cells, places)
    for (const {field, needed} of between)
      if (field in carried && (needed ? isEmptyCell(written[field]) : !(field in written)))
        written[field] = carried[field]
    for (const column of splitting) splitCombinedCell(column, written)
    for (const column of between) {
      const cell = written[column.field] ?? null
      if (!isEmptyCell(cell)) above[column.field] = cell
      else if (column.needed) written[column.field] = fromAbove(column)
    }
    return written
  }
}

function splitCombinedCell(column: Column, written: TableRow['written']): void {
  const {field} = column
  const cell = written[field]
  if (typeof cell !== 'string') return
  const parts = splitCellIntoFields(column, cell, (other) => (other in written ? cleanCell(written[other]) : undefined))
  for (const other in parts)
    if (other === field || isBlankOrDash(cleanCell(written[other]))) written[other] = parts[other]
}

/**
 * Rejects all rows that share an ID, unless the user chooses to keep the first or last.
 * @returns the rows to drop after such a choice
 */
export function resolveDuplicateRows(
  rows: readonly TableRow[],
  column: Column,
  sheets: readonly string[],
  asking: QuestionCollector,
) {
  const byId = Map.groupBy(rows, ({values}) => values[column.field] ?? '')
  byId.delete('')
  const repeated = [...byId.values()].filter((same) => same.length > 1)
  if (repeated.length === 0) return []
  const places = repeated.flat().map(({place}) => place)
  const question = {
    id: `repeated:${column.field}`,
    asks: buildImportMessage('ask.repeated', {count: repeated.length, rows: formatRowPositions(places, sheets)}),
    column: column.heading,
    choices: () => buildTranslatedAnswerChoices('firstRow', 'lastRow', 'noRow'),
  }
  const answer = asking.ask(question, places.length)
  if (answer === 'firstRow') return repeated.flatMap((same) => same.slice(1))
  if (answer === 'lastRow') return repeated.flatMap((same) => same.slice(0, -1))
  for (const same of repeated)
    for (const row of same) {
      const others = same.slice(0, 12).flatMap((each) => (each === row ? [] : each.place))
      const problem = {key: 'workbook.id.repeated', values: {rows: formatRowPositions(others, sheets)}}
      refuse(row, column, {problem, hint: {key: 'workbook.id.keepOne'}})
    }
  return []
}
