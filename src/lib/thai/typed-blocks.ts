// Finds the paragraphs, lists and tables in a text that was typed, or pasted from Word or Excel. It changes no word.
import {pastedListBulletCharacters} from './private-use.ts'

/** A list item. `marker` keeps the bullet or number as typed, because other texts refer to items by it. */
type Item = {marker: string; text: string; depth: number}

/** A table cell. `column` is the heading above it, and `number` marks a numeric column. */
type Cell = {text: string; number: boolean; column: string}

export type ListBlock = {kind: 'list'; items: Item[]}
export type TableBlock = {kind: 'table'; head: Cell[]; rows: Cell[][]}
type TypedBlock = {kind: 'text'; text: string} | ListBlock | TableBlock

export function parseTextIntoBlocks(typed: string | null): TypedBlock[] {
  const blocks: TypedBlock[] = []
  for (const {aligned, plain} of splitIntoSections(typed ?? '')) {
    if (aligned.length > 0) blocks.push(buildTableBlock(aligned))
    for (const cells of plain) addLine(blocks, plainLine(cells))
  }
  return blocks
}

/** Returns the first row that is printed as a plain line because its columns are uncertain, or null. */
export function findFirstMisalignedTableRow(typed: string): string | null {
  let isBelowRow = false
  for (const {rows, plain} of splitIntoSections(typed)) {
    // A single line with tabs is not normally reported as a misaligned table row. It is reported if it contains a
    // number and comes after a table, because it may continue that table below a subheading.
    const isUncertain = rows.length > 1 || (isBelowRow && rows.some(hasFigureAfterTab))
    const row = isUncertain && plain.map(plainLine).find(Boolean)
    if (row) return row
    isBelowRow ||= rows.length > 0
  }
  return null
}

/**
 * Splits typed text into sections, each either a run of tab-separated lines or a single ordinary line. `aligned` holds
 * the section's rows that form a table. `plain` holds its remaining lines, which are shown as text.
 */
function* splitIntoSections(typed: string): Generator<Record<'rows' | 'aligned' | 'plain', string[][]>> {
  const lines = cellsByLine(typed)
  for (let at = 0; at < lines.length;) {
    const rows = collectRows(lines, at)
    const aligned = alignedRows(rows)
    const end = at + Math.max(1, rows.length)
    yield {rows, aligned, plain: lines.slice(at + aligned.length, end)}
    at = end
  }
}

/** Joins cells with spaces. Tabs are dropped, because a tab stop could put a figure under the wrong heading. */
const plainLine = (cells: readonly string[]): string => filled(cells).join(' ')

/**
 * Splits a text into paragraphs, lists and tables only if it contains tabs, so that documents from before table support
 * look unchanged.
 */
export const parseBlocksIfTextHasTabs = (text: string): TypedBlock[] =>
  text.includes('\t') ? parseTextIntoBlocks(text) : [{kind: 'text', text}]

/**
 * Prefixes a text with a label. If the text has tabs, the label gets its own line, so that it does not become part of a
 * table cell.
 */
export const prefixWithLabel = (label: string, text: string): string =>
  `${label}${text.includes('\t') ? '\n' : ' '}${text}`

/** Matches a quoted cell. Excel quotes cells that contain line breaks. */
const quotedCell = /(?<=\t)"(?:[^"\t]|"")*"(?=\t|$)|^"(?:[^"\t]|"")*"(?=\t)/gm
const breakInCell = '\v'

const unquoted = (cell: string): string =>
  cell.includes('\n') ? cell.slice(1, -1).replaceAll('""', '"').replaceAll('\n', breakInCell) : cell

const cellsByLine = (typed: string): string[][] =>
  typed
    .replace(quotedCell, unquoted)
    .split('\n')
    .map((line) => line.split('\t').map((cell) => cell.replaceAll(breakInCell, '\n').trim()))

const filled = (cells: readonly string[]): string[] => cells.filter(Boolean)

const bullet = /^[•·●○◦▪■➢❖]/
/** List markers that need no following space, which typists often omit: `1.ข้อความ`. */
const closeMarker = /^(?:[-*◦]|[\d๐-๙]{1,3}[.)]|\([\d๐-๙]{1,3}\))(?=[ ก-ฮเ-ไ])/
const symbolMarker = new RegExp(`^[${pastedListBulletCharacters}\uf021-\uf0ff](?=[ ก-ฮเ-ไ])`)
/** List markers that need a following space. Without one they begin an abbreviation or an amount: `ก.พ.`, `1.25`. */
const spacedMarker = /^(?:[ก-ญa-h][.)]|\([ก-ฮa-z]\)|[\d๐-๙]{1,2}(?:\.[\d๐-๙]{1,2}){1,2}[.)]?)(?= )/
/**
 * Matches text that looks like a list number but may be a decimal, as in `1.5 ล้านบาท` (1.5 million baht) or `10.30 น.`
 * (a time). Such a line can continue a list, but cannot start one.
 */
const decimal = /\.(?![1๑]$)[\d๐-๙]+$/

const findListMarker = (line: string): string | undefined =>
  (spacedMarker.exec(line) ?? closeMarker.exec(line) ?? symbolMarker.exec(line))?.[0]

function addLine(blocks: TypedBlock[], line: string): void {
  if (line === '') return
  const last = blocks.at(-1)
  const items = last?.kind === 'list' ? last.items : []
  const marker = findListMarker(line)
  if (marker === undefined || (items.length === 0 && decimal.test(marker))) {
    blocks.push({kind: 'text', text: line})
    return
  }
  if (items.length === 0) blocks.push({kind: 'list', items})
  items.push({marker, text: line.slice(marker.length).trim(), depth: depthAfter(items, marker)})
}

const maxListDepth = 2
/** Reduces a list marker to its style, such as `1.` or `a)`. Ticked and empty boxes have the same style. */
const markerStyle = (marker: string): string =>
  marker
    .replace(/[✓✗☑☒◻❑❒⌧]/, '☐')
    .replace(/[\d๐-๙]+/g, '1')
    .replace(/\p{L}/u, 'a')

/** Returns the nesting depth of the next list item. A new marker style starts a nested list. */
function depthAfter(items: readonly Item[], marker: string): number {
  const sibling = items.findLast((item) => markerStyle(item.marker) === markerStyle(marker))
  return sibling?.depth ?? Math.min(maxListDepth, (items.at(-1)?.depth ?? -1) + 1)
}

/** The maximum number of table columns that is readable on A4. Wider rows are printed as plain lines. */
const maxColumns = 20

/**
 * Whether a line's tabs separate table cells. A tab that indents a paragraph or follows a list marker does not count.
 */
function isRow(cells: readonly string[]): boolean {
  const [first, ...rest] = filled(cells)
  return cells.length <= maxColumns && rest.length > (findListMarker(`${first} `) === first ? 1 : 0)
}

function hasFigureAfterTab(cells: readonly string[]): boolean {
  const [first, ...rest] = filled(cells)
  // A number after a tab suggests a table row. The exception is a list item whose whole text is a number, such as '1.',
  // a tab and '500'.
  if (rest.length > 0)
    return rest.some((text) => figure.test(text)) && (rest.length > 1 || findListMarker(`${first} `) !== first)
  return cells[0] === '' && figure.test(first ?? '')
}

/**
 * Collects the consecutive lines of tab-separated text that form a table, from line `start`. The first line must pass
 * `isRow`. A later line also qualifies if it has as many cells as the first, or has a number after a tab.
 */
function collectRows(lines: readonly string[][], start: number): string[][] {
  const first = lines[start] ?? []
  if (!isRow(first)) return []
  const continues = (cells: readonly string[] = []) =>
    isRow(cells) ||
    (cells.length <= maxColumns && hasFigureAfterTab(cells)) ||
    (cells.length === first.length && !bullet.test(cells[0] ?? ''))
  let end = start + 1
  while (continues(lines[end])) end += 1
  return lines.slice(start, end)
}

const figure = /^[-(฿]{0,2}[\d๐-๙][\d๐-๙,.]{0,20}[)%]?$/
const year = /^(?:25|20|๒๕)[\d๐-๙]{2}$/

/**
 * Whether a row is a heading row, meaning that it has no figures other than years. Tables are sometimes copied without
 * their headings.
 */
const isHead = (cells: readonly string[]): boolean => !cells.some((text) => figure.test(text) && !year.test(text))

const usedColumns = (rows: readonly string[][]): number[] =>
  [...Array(maxColumns).keys()].filter((at) => rows.some((cells) => cells[at]))

/**
 * Returns the leading rows of tab-separated text that can reliably be split into columns. A pasted table has exactly
 * one tab between cells. A typist instead presses Tab until the text looks aligned, so counting tabs does not give the
 * column.
 */
function alignedRows(rows: readonly string[][]): string[][] {
  const [first = []] = rows
  const uneven = rows.findIndex((cells) => cells.length !== first.length)
  const even = rows.slice(0, uneven < 0 ? rows.length : uneven)
  // Ignore the first column when looking for a fully filled row, because its heading cell is often empty.
  const columns = usedColumns(even).slice(1)
  const hasFullRow = even.some((cells) => columns.every((at) => cells[at]))
  const isGrid = even.filter((cells) => cells.some(Boolean)).length > 1 && (hasFullRow || !isHead(first))
  if (isGrid && uneven < 0) return even
  const fillsEveryHeading = (cells: readonly string[]) =>
    filled(cells).length === filled(first).length && Boolean(cells[0]) === Boolean(first[0])
  if (rows.length > 1 && isHead(first) && rows.every(fillsEveryHeading)) return rows.map(filled)
  if (isLedger(rows)) return [...rows]
  // Rows that do not line up with the columns would be printed as plain text below the table. If such a row has
  // numbers, they would lose their headings, so make no table at all. A total row (รวม) is exempt, because merged cells
  // often leave it with fewer tabs.
  const needsHeadings = (cells: readonly string[]) => hasFigureAfterTab(cells) && !cells[0]?.startsWith('รวม')
  return isGrid && !rows.slice(even.length).some(needsHeadings) ? even : []
}

/**
 * Whether hand-typed rows use tabs consistently enough to form a table, although trailing tabs are missing. Three
 * things must hold: the headings are separated by equal numbers of tabs, each value is at the same tab position as a
 * heading, and at least one row leaves a column empty before a filled one.
 */
function isLedger([head = [], ...body]: readonly string[][]): boolean {
  const columns = usedColumns([head]).filter((at) => at > 0)
  const [step = 1] = columns
  return (
    isHead(head) &&
    columns.every((at, index) => at === (index + 1) * step) &&
    usedColumns(body).every((at) => at === 0 || columns.includes(at)) &&
    body.every((cells) => cells.at(-1) !== '') &&
    body.some((cells) => columns.some((at) => cells[at] === ''))
  )
}

function buildTableBlock(lines: readonly string[][]): TypedBlock {
  const columns = usedColumns(lines)
  const [first = []] = lines
  const head = isHead(first) ? first : null
  const body = lines.slice(head ? 1 : 0).filter((cells) => cells.some(Boolean))
  const figures = columns.filter((at) => {
    const texts = filled(body.map((cells) => cells[at] ?? ''))
    return texts.some((text) => figure.test(text)) && texts.every((text) => text === '-' || figure.test(text))
  })
  const rowOf = (cells: readonly string[]) =>
    columns.map((at) => ({text: cells[at] ?? '', number: figures.includes(at), column: head?.[at] ?? ''}))
  return {kind: 'table', head: head ? rowOf(head) : [], rows: body.map(rowOf)}
}
