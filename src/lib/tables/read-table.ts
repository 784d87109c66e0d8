// The entry point for importing tables: finds them in a workbook, matches their columns and parses their rows.

import {type Cell, type Sheet, textOf, tooManyRows} from '#lib/sheets'
import {type Day, readThaiDate} from '#thai'
import {type Asking, asking, message} from './asking.ts'
import {orderProven, proofsOf, settleDays} from './day-forms.ts'
import {labelsOf, type TableForm} from './form.ts'
import {cellAt} from './match-columns.ts'
import {type Part, partsOf} from './parts.ts'
import {type Answers, placeOf, type Reading, rowsNamed} from './reading.ts'
import type {TableRecord} from './records.ts'
import {repeatedRows, rowReader, type TableRow} from './rows.ts'

export type Table<F extends string = string> = {
  reading: Reading
  rows: TableRow<F>[]
  /** Extracts the given rows as a self-contained table, which parses identically without the rest of the file. */
  plain(places: Iterable<number>): PlainTable
}

/**
 * A self-contained extract of an imported table. `columns` has the declared heading for each of `headings`, or null if
 * unmatched. `cells` is keyed by row position.
 */
export type PlainTable = {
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
  declared: TableForm<F>,
  {answers = {}, today, fileName = ''}: {answers?: Answers; today: Day; fileName?: string},
): Table<F> {
  const form = declared as TableForm
  const params = asking(answers)
  const {parts, sheets, problems} = partsOf(workbook, form, params, fileName)
  const {mostRows = Number.POSITIVE_INFINITY} = form
  if (parts.reduce((sum, {records}) => sum + records.length, 0) > mostRows) throw tooManyRows(mostRows)
  const days = daysOf(parts, today, params, ({records}, columns) =>
    columns.map((places) => records.map(({cells}) => cellAt(cells, places))),
  )
  const marks = rowMarks()
  let rows: TableRow[] = []
  for (const [at, part] of parts.entries()) {
    const read = rowReader(part, form.columns, days[at]!, params)
    for (const {kind, row} of part.leftOut) marks.add(kind, part, row)
    for (const record of part.records) {
      marks.addRecord(part, record)
      const row = read(record)
      if (row) rows.push(row)
      else marks.answered(placeOf(part.sheetAt, record.row.row))
    }
  }
  for (const column of form.columns.filter(({unique}) => unique)) {
    const others = new Set(repeatedRows(rows, column, sheets, params))
    for (const {place} of others) marks.answered(place)
    rows = rows.filter((row) => !others.has(row))
  }
  marks.tell(sheets, params)
  return {
    reading: {sheets, problems, ...params.finish()},
    rows,
    plain: (places) => ({sheets, ...plainTable(parts, form, rows, new Set(places))}),
  }
}

/**
 * Determines the format of every date column in these tables. `cellsOf` returns all cells of the columns at the given
 * indexes.
 */
export function daysOf(
  parts: readonly Part[],
  today: Day,
  params: Asking,
  cellsOf: (part: Part, columns: readonly (readonly number[])[]) => Cell[][],
) {
  const all = parts.map((part) => {
    const days = part.matched.flatMap(({column, places}) => (column?.kind === 'day' ? {column, places} : []))
    const places = days.map((each) => each.places)
    return cellsOf(part, places).map((cells, at) => ({column: days[at]!.column, cells, proofs: proofsOf(cells)}))
  })
  const isDay = (cell: Cell) => readThaiDate(textOf(cell), {monthFirst: true}).ok || readThaiDate(textOf(cell)).ok
  const unread = parts.flatMap(({matched}) =>
    matched.flatMap(({column, sample}) => (column ? [] : proofsOf(sample.filter(isDay)))),
  )
  const monthFirstElsewhere = [...all.flat().map(({proofs}) => proofs), ...unread].some(
    (proofs) => orderProven(proofs) === 'monthFirst',
  )
  return parts.map(({sheet, head}, at) => {
    const isFirst = parts[at - 1]?.sheet !== sheet
    const name = parts.length > 1 ? ` (${[sheet.name, isFirst ? '' : head[0]?.row].join(' ').trim() || 1})` : ''
    return settleDays(all[at]!, {name, from1904: sheet.from1904, today, monthFirstElsewhere}, params)
  })
}

/**
 * Tracks rows that were skipped, or imported although hidden or struck through. `tell` adds one warning for each
 * category.
 */
export function rowMarks() {
  const byKind = new Map<string, number[]>()
  const hidden: number[] = []
  const struck: number[] = []
  const answered: number[] = []
  return {
    add: (kind: string, {sheetAt}: Part, row: number) => byKind.getOrInsert(kind, []).push(placeOf(sheetAt, row)),
    addRecord({sheetAt}: Part, {row}: TableRecord): void {
      if (row.hidden) hidden.push(placeOf(sheetAt, row.row))
      if (row.struck) struck.push(placeOf(sheetAt, row.row))
    },
    answered: (place: number) => answered.push(place),
    tell(sheets: readonly string[], params: Asking): void {
      if (sheets.length > 1) params.remark(message('remark.sheets', {count: sheets.length, names: sheets.join(', ')}))
      for (const [kind, places] of [...byKind, ...Object.entries({hidden, struck, answered})])
        if (places.length > 0)
          params.remark(message(`rows.${kind}`, {count: places.length, rows: rowsNamed(places, sheets)}), {
            row: places[0]!,
          })
    },
  }
}

/**
 * Builds a self-contained extract of the wanted rows. Dates are written out and values from group headings filled in,
 * because their context is not part of the extract.
 */
function plainTable(parts: readonly Part[], form: TableForm, rows: readonly TableRow[], wanted: Set<number>) {
  const byPlace = new Map(rows.filter(({place}) => wanted.has(place)).map((row) => [row.place, row]))
  const columns = new Map<string, {heading: string; column: string | null}>()
  const cells = new Map<number, Map<string, Cell>>()
  for (const {matched, records, sheetAt, head, whole} of parts) {
    for (const {id, label, column, places} of matched) {
      const heading = column && (head.length !== 1 || places.length > 1 || label === '') ? column.heading : label
      columns.set(column?.field ?? id, {heading, column: column?.heading ?? null})
    }
    for (const record of records) {
      const row = byPlace.get(placeOf(sheetAt, record.row.row))
      if (!row) continue
      const own = new Map(matched.map(({id, column, places}) => [column?.field ?? id, cellAt(record.cells, places)]))
      for (const column of form.columns) {
        const {field, heading, kind, between} = column
        const date = row.values[field]
        if (kind === 'day' && date) own.set(field, {date})
        if (!between || own.get(field) || !(column.needed || field in record.carried)) continue
        const label = labelsOf(column)?.all.find(({value}) => value === whole.get(field))?.label
        own.set(field, row.written[field] ?? (typeof label === 'string' ? label : null))
        if (!columns.has(field)) columns.set(field, {heading, column: heading})
      }
      cells.set(row.place, own)
    }
  }
  return {
    headings: [...columns.values()].map(({heading}) => heading),
    columns: [...columns.values()].map(({column}) => column),
    cells: new Map([...cells].map(([place, own]) => [place, [...columns.keys()].map((key) => textOf(own.get(key)))])),
  }
}
