// Groups a table's rows into records, filling in the values implied by merged cells, ditto marks and group headings.

import {type Cell, formatCellAsText, type MergedRange, type Row} from '#lib/sheets'
import {type DetectedTable, isSameRow} from './find-tables.ts'
import {type Column, getColumnAllowedValues, type ImportTableDefinition} from './form.ts'
import {
  classifyTableRow,
  hasNumericCell,
  isPossibleContinuationRow,
  isWrappedRecordLine,
  joinRowText,
  startsLikeFootnote,
  type TableRowKind,
  type TableRowLayout,
  typicalRowWidth,
} from './lines.ts'
import type {MatchedColumn} from './match-columns.ts'
import {buildImportMessage, buildTranslatedAnswerChoices, type QuestionCollector} from './question-collector.ts'
import {cleanCell, isBlankOrDash, isEmptyCell, truncateAndMaskIds} from './texts.ts'

/** The values inherited from group headings above a record, by field. */
type InheritedValues = Readonly<Record<string, string>>

/**
 * The raw cells of one record in an imported table. `waits` lists the columns whose text might continue in the next
 * row. The user has yet to say whether it does.
 */
export type TableRecord = {waits?: number[]; row: Row; cells: readonly Cell[]; carried: InheritedValues}

export type SkippedTableRow = {kind: Exclude<TableRowKind, 'record' | 'blank'> | 'headings' | 'continued'; row: number}

const ditto = /^\s*(?:-?\s?(?:["“”„〃″](?: *["“”])?|''|’’|,,)\s?-?|-do-|ditto|เช่นเดียวกัน|ตามข้างต้น|เหมือนข้างบน)\s*$/i

export const isDittoMark = (cell: Cell): boolean => typeof cell === 'string' && cell.length < 15 && ditto.test(cell)

type Table = DetectedTable & {matched: readonly MatchedColumn[]}

export function collectTableRecords(table: Table, form: ImportTableDefinition, asking: QuestionCollector) {
  const leftOut: SkippedTableRow[] = []
  return {records: [...iterateTableRecords(table, table.rows, form, asking, (left) => leftOut.push(left))], leftOut}
}

/**
 * Yields the records of an imported table, and passes the skipped rows to `leaveOut`. A record can span several rows,
 * so it is yielded only once the next record begins.
 */
export function* iterateTableRecords(
  found: Table,
  rows: Iterable<Row>,
  form: ImportTableDefinition,
  asking: QuestionCollector,
  leaveOut: (left: SkippedTableRow) => void,
): Generator<TableRecord, undefined> {
  const layout = buildRowLayout(found, form)
  const merged = createMergeFiller(found)
  const head = listHeadingRows(found, layout)
  const withoutSign = createSignRemover(found, layout)
  let last: TableRecord | undefined
  let carried: InheritedValues = {}
  let lines: string[] = []
  let noted: string | null = null
  let above: readonly Cell[] = []
  let endsIn = -1
  let keysAbove: readonly Cell[] = []
  function goesOn(record: TableRecord, row: Row): boolean {
    if (!found.wraps || !isWrappedRecordLine(row, record.cells, found.matched[0]?.at ?? 0, layout))
      return isPossibleContinuationRow(row, record.cells, layout) && continues(record, row, asking)
    record.cells = joinedCells(record.cells, row.cells)
    return true
  }
  for (const row of rows) {
    const own = merged(row)
    const isFurther = form.carriesKeys && isFurtherRecord(row, own, found, layout)
    const whole = isFurther ? fillKeys(own, keysAbove, layout) : own
    if (last && row.row === endsIn + 1 && goesOn(last, row)) {
      if (!last.waits) leaveOut({kind: 'continued', row: row.row})
      above = last.cells
      endsIn = row.row
      continue
    }
    const kind: TableRowKind | 'headings' = head.some((each) => isSameRow(each, row))
      ? 'headings'
      : isFurther
        ? 'record'
        : classifyTableRow(withoutSign(row), whole, layout, noted)
    if (kind === 'record' || kind === 'vacant') above = withoutDitto(whole, above)
    if (kind !== 'blank' && kind !== 'headings') keysAbove = kind === 'record' ? above : []
    if (kind === 'record') {
      if (lines.length > 0) carried = applyGroupHeadings(carried, lines.splice(0), form.columns)
      if (last) yield last
      last = {row, cells: above, carried}
      endsIn = row.row
    } else if (kind !== 'blank') leaveOut({kind, row: row.row})
    if (kind === 'between') lines.push(joinRowText(row))
    // A report laid out for printing repeats its title and column headings on each page. Discard the repeated title, so
    // that it is not mistaken for the heading of a group of rows.
    if (kind === 'headings') lines = lines.filter((line) => !found.titles.includes(line.replace(/ ?\(ต่อ\)$/, '')))
    if (kind === 'note') noted = joinRowText(row)
    else if (kind === 'record' || kind === 'headings') noted = null
  }
  if (last) yield last
}

/**
 * Whether a row with a blank name is another record for the person in the row above. It is if a required column holds
 * one of its allowed values. It also is if all required cells are filled and the row is not a total or a footnote.
 */
function isFurtherRecord(row: Row, cells: readonly Cell[], {matched}: Table, layout: TableRowLayout): boolean {
  if (!layout.keys.every((at) => isBlankOrDash(cleanCell(row.cells[at])))) return false
  const hasKnownWord = matched.some(
    ({column, at}) =>
      column?.needed &&
      !isEmptyCell(cells[at]) &&
      typeof getColumnAllowedValues(column)?.read(cleanCell(cells[at]), '') === 'string',
  )
  const isComplete = hasNumericCell(row) && layout.needed.every((at) => !isEmptyCell(cells[at]))
  return (
    hasKnownWord || (isComplete && !startsLikeFootnote(row) && classifyTableRow(row, cells, layout, null) !== 'total')
  )
}

/**
 * Creates a function that empties the cell with a row's debit or credit mark (the column with `isSign`). The mark stays
 * if the table has no columns besides marks and amounts.
 */
function createSignRemover({matched}: Table, {read, money}: TableRowLayout): (row: Row) => Row {
  const {column, at = 0} = matched.find((each) => each.column?.isSign) ?? {}
  const signs = column && read.length > money.length + 1 ? getColumnAllowedValues(column) : null
  return (row) =>
    signs && typeof signs.read(cleanCell(row.cells[at]), '') === 'string'
      ? {...row, cells: row.cells.with(at, null)}
      : row
}

const fillKeys = (cells: readonly Cell[], above: readonly Cell[], {keys}: TableRowLayout): Cell[] =>
  Array.from(
    {length: Math.max(cells.length, above.length)},
    (_, at) => (keys.includes(at) ? above[at] : null) ?? cells[at] ?? null,
  )

function continues(record: TableRecord, row: Row, asking: QuestionCollector): boolean {
  const asks = buildImportMessage('ask.continued', {example: truncateAndMaskIds(joinRowText(row)), row: row.row})
  const answer = asking.ask({id: 'continued', asks, choices: () => buildTranslatedAnswerChoices('joined', 'apart')})
  const places = [...row.cells.keys()].filter((at) => !isEmptyCell(row.cells[at]))
  if (answer === null) record.waits = [...(record.waits ?? []), ...places]
  if (answer === 'joined') record.cells = joinedCells(record.cells, row.cells)
  return answer !== 'apart'
}

const joinedCells = (upper: readonly Cell[], lower: readonly Cell[]): Cell[] =>
  Array.from({length: Math.max(upper.length, lower.length)}, (_, at) => {
    if (isEmptyCell(lower[at])) return upper[at] ?? null
    return isEmptyCell(upper[at]) ? lower[at]! : `${formatCellAsText(upper[at])}\n${formatCellAsText(lower[at])}`
  })

/**
 * Returns all heading rows. The first data row is included if it has no digits and has text in a money column, since it
 * is then an unrecognised part of the headings.
 */
function listHeadingRows({head, rows: [first]}: DetectedTable, {money}: TableRowLayout): readonly Row[] {
  const isRest = first && !hasNumericCell(first) && money.some((at) => /^[(\p{L}]/u.test(cleanCell(first.cells[at])))
  return isRest ? [...head, first] : head
}

const withoutDitto = (cells: readonly Cell[], above: readonly Cell[]): readonly Cell[] =>
  cells.some(isDittoMark) ? cells.map((cell, at) => (isDittoMark(cell) ? (above[at] ?? cell) : cell)) : cells

function buildRowLayout(
  {head, sheet, titles, rows, matched}: Table,
  {columns, people, entries}: ImportTableDefinition,
): TableRowLayout {
  const placesOf = (wanted: (column: Column) => unknown) =>
    matched.flatMap(({column, places}) => (column && wanted(column) ? places : []))
  const across = new Set(sheet.merges?.filter(({left, right}) => right - left > 1).map(({top}) => top))
  const isWide = matched.length > 2
  return {
    head: head[0],
    keys: placesOf(({key}) => key),
    needed: placesOf(({needed, gives, key}) => needed || (gives && key)),
    numbers: placesOf(({kind, key}) => key && (kind === 'nationalId' || kind === 'code')),
    details: placesOf(({key, between}) => !key && !between).filter((at) => at > (matched[1]?.at ?? 0)),
    people: people ?? false,
    money: entries ? placesOf(({kind}) => kind === 'money') : [],
    sums: placesOf(({kind, gives}) => kind === 'money' && !gives),
    listWidth: columns.length === 1 ? typicalRowWidth(rows.slice(0, 200)) : null,
    needsLines: columns.some((each) => each.between && each.needed && !matched.some(({column}) => column === each)),
    namesOffice: ({cells}) =>
      matched.slice(0, 3).some(({at}) => {
        const text = cleanCell(cells[at])
        return columns.some(
          (each) =>
            each.needed &&
            findColumnValuesInLine(each, text).length === 1 &&
            typeof getColumnAllowedValues(each)?.read(text, '') === 'string',
        )
      }),
    flowing: placesOf(({kind, key}) => (kind === 'term' || kind === 'text' || kind === 'lines') && !(people && key)),
    read: placesOf(() => true),
    standsApart: ({row}, text) =>
      across.has(row) ||
      titles.includes(text) ||
      (isWide && columns.some((each) => findColumnValuesInLine(each, text).length > 0)),
  }
}

/** The maximum length of a group heading. A longer line is prose, on which the name patterns would be slow. */
const maxLineLength = 2000

export const findColumnValuesInLine = (column: Column, text: string): readonly string[] =>
  (column.between && text.length <= maxLineLength ? getColumnAllowedValues(column)?.inLine?.(text) : null) ?? []

/**
 * Updates the values that records inherit from the heading rows above them, such as an office name above its staff. An
 * unrecognised heading is treated as an unknown office, so that the user is asked about it. Otherwise the people below
 * it would silently be assigned to the previous office.
 */
function applyGroupHeadings(
  before: InheritedValues,
  lines: readonly string[],
  columns: readonly Column[],
): InheritedValues {
  const now: Record<string, string> = {}
  const unknown = lines.filter((line) => {
    const named = columns.filter((column) => findColumnValuesInLine(column, line).length === 1)
    for (const column of named) now[column.field] = findColumnValuesInLine(column, line)[0] ?? ''
    return named.length === 0
  })
  const main = columns.find(({between, needed}) => between && needed)
  if (main && unknown.length > 0) now[main.field] ??= unknown.at(-1) ?? ''
  // Rows inherit values from the heading rows above them, and headings can be nested, such as an office and then a
  // group within it. The field that appeared first is the outermost. A new outer heading (another office) clears the
  // inherited inner values (the group).
  const previous = Object.entries(before)
  const ends = previous.findIndex(
    ([field]) => field in now || (columns.find((each) => each.field === field)?.within ?? '') in now,
  )
  return {
    ...Object.fromEntries(previous.filter(([field], at) => ends < 0 || at < ends || field === main?.field)),
    ...now,
  }
}

/**
 * Creates a function that fills a row with the values of merged cells that extend down into it. It must be called for
 * the rows from top to bottom.
 */
function createMergeFiller({sheet}: DetectedTable): (row: Row) => readonly Cell[] {
  const beginning = Map.groupBy(sheet.merges?.filter(({top, bottom}) => bottom > top) ?? [], ({top}) => top)
  const reaching = new Map<number, MergedRange & {value: Cell}>()
  return ({row, cells}) => {
    const whole = reaching.size > 0 ? [...cells] : null
    for (const [at, {bottom, value}] of reaching) {
      if (bottom < row) reaching.delete(at)
      else if (whole) whole[at] = value
    }
    for (const merge of beginning.get(row) ?? [])
      if (merge.left < cells.length) reaching.set(merge.left, {...merge, value: cells[merge.left] ?? null})
    return whole ?? cells
  }
}
