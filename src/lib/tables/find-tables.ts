// Finds the tables in a workbook by their headings, wherever they are on a sheet.
import {Refusal} from '#lib'
import {isDateCell, looksLikeHeadingRow, type Row, type Sheet, sheetLimits} from '#lib/sheets'
import type {Heading, HeadingReader} from './headings.ts'
import {hasNumericCell, isColumnNumberRow, joinRowText, listNonEmptyCells} from './lines.ts'
import {buildImportMessage} from './question-collector.ts'
import {containsIdLikeNumber, isEmptyCell} from './texts.ts'

/** A table found in a sheet: its titles, its headings and the rows beneath them. */
export type DetectedTable = {
  sheet: Sheet
  titles: string[]
  head: readonly Row[]
  headings: Heading[]
  rows: readonly Row[]
  /** How well the headings match: roughly the number of recognised headings. */
  score: number
  /** Whether a record can continue in the following rows. See `KnownTableLayout`. */
  wraps?: boolean
}

/** A candidate range of heading rows, as indexes into a sheet's rows. `to` is the first row after the headings. */
type HeadingRange = {from: number; to: number; score: number}

export const maxHeadingSearchRows = 50
/** A single-column sheet with more rows than this is a list rather than a cover page. */
const coverLines = 10
const maxHeadingRows = 3
/** A row that scores less than this share of the best heading row's score is a title or a legend. */
const minHeadingShare = 0.6

/**
 * Finds the tables that have at least `minHeadings` recognised headings. If no sheet has any, tables are detected by
 * their shape.
 */
export function findTables(sheets: readonly Sheet[], reader: HeadingReader, minHeadings: number): DetectedTable[] {
  const named = sheets
    .values()
    .flatMap((sheet) => findTablesInSheet(sheet, reader, minHeadings))
    .take(sheetLimits.sheets + 1)
    .toArray()
  if (named.length > sheetLimits.sheets)
    throw new Refusal('too-large', buildImportMessage('problem.tooManyTables', {most: sheetLimits.sheets}))
  if (named.length > 0) return named
  const shaped = sheets.filter(({rows}) => rows.length > 0).map((sheet) => detectTableByShape(sheet, reader))
  const first =
    shaped.find(
      ({rows}) =>
        (minHeadings === 1 && rows.length > coverLines) || rows.some((row) => listNonEmptyCells(row).length > 1),
    ) ?? shaped[0]
  return shaped.filter((each) => joinHeadingLabels(each) === joinHeadingLabels(first ?? each))
}

const joinHeadingLabels = ({headings}: DetectedTable): string => headings.map(({label}) => label).join('')

function* findTablesInSheet(
  sheet: Sheet,
  reader: HeadingReader,
  minHeadings: number,
): Generator<DetectedTable, undefined> {
  const heads = sheet.rows.slice(0, maxHeadingSearchRows).map((_, from) => findHeadingsAt(sheet, from, reader))
  const wanted = Math.max(minHeadings, minHeadingShare * Math.max(0, ...heads.map(({score}) => score)))
  const first = heads.find(({score}) => score >= wanted)
  if (!first) return
  let head: HeadingRange | null = pickBestRange(heads.slice(first.from, first.to))
  for (let titles = 0; head;) {
    const next = nextHead(sheet, head, reader, Math.max(2, wanted))
    let end = next?.from ?? sheet.rows.length
    while (next && end > head.to && listNonEmptyCells(sheet.rows[end - 1]!).length === 1) end -= 1
    yield buildDetectedTable(sheet, titles, head, end, reader)
    titles = end
    head = next
  }
}

/** Picks the heading range with the highest score and, on a tie, the fewest rows. */
const pickBestRange = (heads: readonly HeadingRange[]): HeadingRange =>
  heads.reduce((best, each) =>
    each.score > best.score || (each.score === best.score && each.to - each.from < best.to - best.from) ? each : best,
  )

const holdsValues = ({cells}: Row): boolean => cells.some((cell) => isDateCell(cell) || containsIdLikeNumber(cell))

/**
 * Counts the cells in a row that match a known column heading. Cells without letters are ignored: a score from 1 to 5
 * can be a heading, but it can just as well be data.
 */
const countKnownHeadings = ({cells}: Row, reader: HeadingReader): number =>
  cells.filter((cell) => typeof cell === 'string' && reader.knows(cell) && /\p{L}/u.test(cell)).length

/**
 * Whether a row consists of subheadings that name periods, such as `6 เดือน`, `9 เดือน`, `12 เดือน` (6, 9 and 12
 * months).
 */
function namesPeriods({cells}: Row, reader: HeadingReader): boolean {
  const others = cells.filter((cell) => !isEmptyCell(cell) && !(typeof cell === 'string' && reader.knows(cell)))
  return others.length > 0 && others.every((cell) => typeof cell === 'string' && reader.isPeriod(cell))
}

/**
 * Finds the best heading range that starts at the row index `from`. A row whose cells are merged with the heading above
 * is part of the range.
 */
function findHeadingsAt({rows, merges = []}: Sheet, from: number, reader: HeadingReader): HeadingRange {
  const heads: HeadingRange[] = [{from, to: from + 1, score: 0}]
  // In a ledger, every data row contains digits. A row without digits may therefore be the upper or lower half of a
  // two-row heading, even if none of its words is recognised.
  const mayBeHalves = (row: Row) => reader.entries && !hasNumericCell(row)
  const mayName = (row: Row) => !holdsValues(row) && (mayBeHalves(row) || countKnownHeadings(row, reader) > 0)
  if (!rows.slice(from, from + maxHeadingRows).some(mayName)) return heads[0]!
  const begins = rows[from]!.row
  const near = merges.filter(({top}) => top >= begins && top < begins + maxHeadingRows)
  for (const [depth, row] of rows.slice(from, from + maxHeadingRows).entries()) {
    if (holdsValues(row) || row.row !== begins + depth || (depth > 0 && isColumnNumberRow(row, rows[from]!))) break
    const headings = reader.read(rows.slice(from, from + depth + 1), near)
    const fields = headings.flatMap(({meanings}) => meanings[0]?.column.field ?? [])
    const known = new Set(fields).size
    const completes = ({at, meanings}: Heading) => meanings.length > 0 && !isEmptyCell(row.cells[at])
    const isLowerHalf = (heads[1]?.score ?? 0) >= 2 && mayBeHalves(row) && headings.some(completes)
    const isJoined = isLowerHalf || (depth > 0 && near.some(({top, bottom}) => top === begins && bottom >= row.row))
    const ofPeriods = depth > 0 && namesPeriods(row, reader) ? 0.6 : 0
    const doubled = Math.min(0.5, (fields.length - known) / 10)
    heads.push({
      from,
      to: from + depth + 1,
      score: known + (known > 0 ? 0.5 - doubled : 0) + (isJoined ? depth / 5 : 0) + ofPeriods,
    })
  }
  return pickBestRange(heads)
}

export const isSameRow = (one: Row, other: Row): boolean =>
  one.cells.length === other.cells.length && one.cells.every((cell, at) => cell === other.cells[at])

export const isPossibleHeadingRow = (row: Row, reader: HeadingReader): boolean =>
  looksLikeHeadingRow(row) && countKnownHeadings(row, reader) > 1

/** Finds the next different set of headings on the same sheet, or null. */
function nextHead(sheet: Sheet, {from, to}: HeadingRange, reader: HeadingReader, wanted: number): HeadingRange | null {
  const {rows} = sheet
  const own = rows.slice(from, to)
  for (let at = to; at < rows.length; at += 1) {
    const row = rows[at]!
    if (!isPossibleHeadingRow(row, reader) || own.some((each) => isSameRow(each, row))) continue
    const head = findHeadingsAt(sheet, at, reader)
    if (head.score >= wanted) return head
  }
  return null
}

function buildDetectedTable(
  sheet: Sheet,
  begins: number,
  {from, to, score}: HeadingRange,
  end: number,
  reader: HeadingReader,
): DetectedTable {
  const head = sheet.rows.slice(from, to)
  const rows = sheet.rows.slice(to, end)
  const width = rows.reduce((widest, {cells}) => Math.max(widest, cells.length), 0)
  const titles = sheet.rows.slice(begins, from).map(joinRowText)
  return {sheet, titles, head, headings: reader.read(head, sheet.merges ?? [], width), rows, score}
}

/**
 * Finds a table by its shape. The first row that is about as wide as the others holds the headings, unless it already
 * contains data.
 */
function detectTableByShape(sheet: Sheet, reader: HeadingReader): DetectedTable {
  const widths = sheet.rows.slice(0, maxHeadingSearchRows).map((row) => listNonEmptyCells(row).length)
  const usual = widths.toSorted((one, other) => other - one)[Math.floor(widths.length / 4)] ?? 0
  const from = widths.findIndex((width) => width >= minHeadingShare * usual)
  const top = sheet.rows[from]!
  const bottom = sheet.merges?.find((merge) => merge.top === top.row && merge.bottom > top.row)?.bottom ?? top.row
  const depth = holdsValues(top)
    ? 0
    : sheet.rows.slice(from, from + maxHeadingRows).filter(({row}) => row <= bottom).length
  return buildDetectedTable(sheet, 0, {from, to: from + depth, score: 0}, sheet.rows.length, reader)
}
