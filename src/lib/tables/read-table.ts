// The entry point for importing tables: finds them in a workbook, matches their columns and parses their rows.

import {type Cell, formatCellAsText, type Sheet, tooManyRowsRefusal} from '#lib/sheets'
import {type Day, readThaiDate} from '#thai'
import {collectDateOrderEvidence, inferDateOrder, resolveDateFormats} from './day-forms.ts'
import {getColumnAllowedValues, type ImportTableDefinition} from './form.ts'
import {readValueAcrossCells} from './match-columns.ts'
import {type SelectedTable, selectImportTables} from './parts.ts'
import {buildImportMessage, createQuestionCollector, type QuestionCollector} from './question-collector.ts'
import {encodeRowPosition, formatRowPositions, type ImportAnswers, type TableReadReport} from './reading.ts'
import type {TableRecord} from './records.ts'
import {createImportRowParser, resolveDuplicateRows, type TableRow} from './rows.ts'

export type ParsedTable<F extends string = string> = {
  reading: TableReadReport
  rows: TableRow<F>[]
  /**
   * Copies the rows at the given positions into a standalone table. Parsing that table gives the same values for those
   * rows as parsing the whole file.
   */
  plain(places: Iterable<number>): ImportedTableExtract
}

/**
 * A self-contained extract of an imported table. `columns` has the declared heading for each of `headings`, or null if
 * unmatched. `cells` is keyed by row position.
 */
export type ImportedTableExtract = {
  sheets: string[]
  headings: string[]
  columns: (string | null)[]
  cells: Map<number, string[]>
}

/**
 * Finds and parses the declared table in a workbook. It uses no database and has no side effects.
 * @throws Refusal too-large
 */
export function readTable<F extends string>(
  workbook: readonly Sheet[],
  declared: ImportTableDefinition<F>,
  {answers = {}, today, fileName = ''}: {answers?: ImportAnswers; today: Day; fileName?: string},
): ParsedTable<F> {
  const form = declared as ImportTableDefinition
  const questions = createQuestionCollector(answers)
  const {parts, sheets, problems} = selectImportTables(workbook, form, questions, fileName)
  const {maxRows = Number.POSITIVE_INFINITY} = form
  if (parts.reduce((sum, {records}) => sum + records.length, 0) > maxRows) throw tooManyRowsRefusal(maxRows)
  const days = resolveTableDateFormats(parts, today, questions, ({records}, columns) =>
    columns.map((places) => records.map(({cells}) => readValueAcrossCells(cells, places))),
  )
  const marks = createRowWarningTracker()
  let rows: TableRow[] = []
  for (const [at, part] of parts.entries()) {
    const read = createImportRowParser(part, form.columns, days[at]!, questions)
    for (const {kind, row} of part.leftOut) marks.add(kind, part, row)
    for (const record of part.records) {
      marks.addRecord(part, record)
      const row = read(record)
      if (row) rows.push(row)
      else marks.answered(encodeRowPosition(part.sheetAt, record.row.row))
    }
  }
  for (const column of form.columns.filter(({unique}) => unique)) {
    const others = new Set(resolveDuplicateRows(rows, column, sheets, questions))
    for (const {place} of others) marks.answered(place)
    rows = rows.filter((row) => !others.has(row))
  }
  marks.tell(sheets, questions)
  return {
    reading: {sheets, problems, ...questions.finish()},
    rows,
    plain: (places) => ({sheets, ...plainTable(parts, form, rows, new Set(places))}),
  }
}

/**
 * Determines the format of every date column in these tables. `cellsOf` returns all cells of the columns at the given
 * indexes.
 */
export function resolveTableDateFormats(
  parts: readonly SelectedTable[],
  today: Day,
  questions: QuestionCollector,
  cellsOf: (part: SelectedTable, columns: readonly (readonly number[])[]) => Cell[][],
) {
  const all = parts.map((part) => {
    const days = part.matched.flatMap(({column, places}) => (column?.kind === 'day' ? {column, places} : []))
    const places = days.map((each) => each.places)
    return cellsOf(part, places).map((cells, at) => ({
      column: days[at]!.column,
      cells,
      proofs: collectDateOrderEvidence(cells),
    }))
  })
  const isDay = (cell: Cell) =>
    readThaiDate(formatCellAsText(cell), {monthFirst: true}).ok || readThaiDate(formatCellAsText(cell)).ok
  const unread = parts.flatMap(({matched}) =>
    matched.flatMap(({column, sample}) => (column ? [] : collectDateOrderEvidence(sample.filter(isDay)))),
  )
  const monthFirstElsewhere = [...all.flat().map(({proofs}) => proofs), ...unread].some(
    (proofs) => inferDateOrder(proofs) === 'monthFirst',
  )
  return parts.map(({sheet, head}, at) => {
    const isFirst = parts[at - 1]?.sheet !== sheet
    const name = parts.length > 1 ? ` (${[sheet.name, isFirst ? '' : head[0]?.row].join(' ').trim() || 1})` : ''
    return resolveDateFormats(all[at]!, {name, from1904: sheet.from1904, today, monthFirstElsewhere}, questions)
  })
}

/**
 * Tracks rows that were skipped, or imported although hidden or struck through. `tell` adds one warning for each
 * category.
 */
export function createRowWarningTracker() {
  const byKind = new Map<string, number[]>()
  const hidden: number[] = []
  const struck: number[] = []
  const answered: number[] = []
  return {
    add: (kind: string, {sheetAt}: SelectedTable, row: number) =>
      byKind.getOrInsert(kind, []).push(encodeRowPosition(sheetAt, row)),
    addRecord({sheetAt}: SelectedTable, {row}: TableRecord): void {
      if (row.hidden) hidden.push(encodeRowPosition(sheetAt, row.row))
      if (row.struck) struck.push(encodeRowPosition(sheetAt, row.row))
    },
    answered: (place: number) => answered.push(place),
    tell(sheets: readonly string[], questions: QuestionCollector): void {
      if (sheets.length > 1)
        questions.remark(buildImportMessage('remark.sheets', {count: sheets.length, names: sheets.join(', ')}))
      for (const [kind, places] of [...byKind, ...Object.entries({hidden, struck, answered})])
        if (places.length > 0)
          questions.remark(
            buildImportMessage(`rows.${kind}`, {count: places.length, rows: formatRowPositions(places, sheets)}),
            {
              row: places[0]!,
            },
          )
    },
  }
}

/**
 * Copies the `wanted` rows of an imported sheet into a table that can be read without the rest of the sheet. Each row
 * therefore gets complete dates, and the values that it inherited from group headings.
 */
function plainTable(
  parts: readonly SelectedTable[],
  form: ImportTableDefinition,
  rows: readonly TableRow[],
  wanted: Set<number>,
) {
  const byPlace = new Map(rows.filter(({place}) => wanted.has(place)).map((row) => [row.place, row]))
  const columns = new Map<string, {heading: string; column: string | null}>()
  const cells = new Map<number, Map<string, Cell>>()
  for (const {matched, records, sheetAt, head, whole} of parts) {
    for (const {id, label, column, places} of matched) {
      const heading = column && (head.length !== 1 || places.length > 1 || label === '') ? column.heading : label
      columns.set(column?.field ?? id, {heading, column: column?.heading ?? null})
    }
    for (const record of records) {
      const row = byPlace.get(encodeRowPosition(sheetAt, record.row.row))
      if (!row) continue
      const own = new Map(
        matched.map(({id, column, places}) => [column?.field ?? id, readValueAcrossCells(record.cells, places)]),
      )
      for (const column of form.columns) {
        const {field, heading, kind, between} = column
        const date = row.values[field]
        if (kind === 'day' && date) own.set(field, {date})
        if (!between || own.get(field) || !(column.needed || field in record.carried)) continue
        const label = getColumnAllowedValues(column)?.all.find(({value}) => value === whole.get(field))?.label
        own.set(field, row.written[field] ?? (typeof label === 'string' ? label : null))
        if (!columns.has(field)) columns.set(field, {heading, column: heading})
      }
      cells.set(row.place, own)
    }
  }
  return {
    headings: [...columns.values()].map(({heading}) => heading),
    columns: [...columns.values()].map(({column}) => column),
    cells: new Map(
      [...cells].map(([place, own]) => [place, [...columns.keys()].map((key) => formatCellAsText(own.get(key)))]),
    ),
  }
}
