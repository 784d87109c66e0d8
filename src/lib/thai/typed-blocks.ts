// Finds the paragraphs, lists and tables in a text that was typed, or pasted from Word or Excel. It changes no word.

/** `marker` is the bullet or number as it was typed, because other texts refer to items by it. */
type Item = {marker: string; text: string; depth: number}

/** `column` is the heading above the cell. */
type Cell = {text: string; number: boolean; column: string}

export type ListBlock = {kind: 'list'; items: Item[]}
export type TableBlock = {kind: 'table'; head: Cell[]; rows: Cell[][]}
type TypedBlock = {kind: 'text'; text: string} | ListBlock | TableBlock

export function typedBlocks(typed: string | null): TypedBlock[] {
  const lines = cellsByLine(typed ?? '')
  const blocks: TypedBlock[] = []
  for (let at = 0; at < lines.length; ) {
    const rows = rowsFrom(lines, at)
    if (rows.filter((cells) => cells.some(Boolean)).length > 1) blocks.push(tableOf(rows))
    else addLine(blocks, filled(lines[at] ?? []).join(' '))
    at += Math.max(1, rows.length)
  }
  return blocks
}

/** A text without tabs stays whole, so that papers from before tables were kept look as they did. */
export const pastedBlocks = (text: string): TypedBlock[] =>
  text.includes('\t') ? typedBlocks(text) : [{kind: 'text', text}]

/** On the line of a table's first row, a label would become part of a cell. */
export const afterLabel = (label: string, text: string): string => `${label}${text.includes('\t') ? '\n' : ' '}${text}`

/** Excel puts a cell of several lines in quotes. */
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
/** Typists often leave out the space after these: `1.ข้อความ`. */
const closeMarker = /^(?:[-–*•·●○◦▪■➢❖✓✗☐☑☒]|[\d๐-๙]{1,3}[.)]|\([\d๐-๙]{1,3}\))(?=[ ก-ฮเ-ไ])/
/** Without a space these begin an abbreviation or an amount: `ก.พ.`, `1.25`. */
const spacedMarker = /^(?:[ก-ญa-h][.)]|\([ก-ฮa-z]\)|[\d๐-๙]{1,2}(?:\.[\d๐-๙]{1,2}){1,2}[.)]?)(?= )/
/** `1.5 ล้านบาท` and `10.30 น.` begin no list. */
const decimal = /\.(?![1๑]$)[\d๐-๙]+$/

const markerOf = (line: string): string | undefined => (spacedMarker.exec(line) ?? closeMarker.exec(line))?.[0]

function addLine(blocks: TypedBlock[], line: string): void {
  if (line === '') return
  const last = blocks.at(-1)
  const items = last?.kind === 'list' ? last.items : []
  const marker = markerOf(line)
  if (marker === undefined || (items.length === 0 && decimal.test(marker))) {
    blocks.push({kind: 'text', text: line})
    return
  }
  if (items.length === 0) blocks.push({kind: 'list', items})
  items.push({marker, text: line.slice(marker.length).trim(), depth: depthAfter(items, marker)})
}

const deepest = 2
const styleOf = (marker: string): string => marker.replace(/[\d๐-๙]+/g, '1').replace(/\p{L}/u, 'a')

/** A new style of marker begins a list within the list. */
function depthAfter(items: readonly Item[], marker: string): number {
  const sibling = items.findLast((item) => styleOf(item.marker) === styleOf(marker))
  return sibling?.depth ?? Math.min(deepest, (items.at(-1)?.depth ?? -1) + 1)
}

/** More cannot be read on A4, so wider rows stay lines. */
const mostColumns = 20

/** A tab also indents a paragraph, and Word puts one after the marker of an item. */
function isRow(cells: readonly string[]): boolean {
  const [first, ...rest] = filled(cells)
  return cells.length <= mostColumns && rest.length > (markerOf(`${first} `) === first ? 1 : 0)
}

/** Under a row, any line with as many cells is a row too. */
function rowsFrom(lines: readonly string[][], start: number): string[][] {
  const first = lines[start] ?? []
  if (!isRow(first)) return []
  const continues = (cells: readonly string[] = []) =>
    isRow(cells) || (cells.length === first.length && !bullet.test(cells[0] ?? ''))
  let end = start + 1
  while (continues(lines[end])) end += 1
  return lines.slice(start, end)
}

const figure = /^[-(฿]{0,2}[\d๐-๙][\d๐-๙,.]{0,20}[)%]?$/
const year = /^(?:25|20|๒๕)[\d๐-๙]{2}$/

function tableOf(lines: readonly string[][]): TypedBlock {
  const columns = [...Array(mostColumns).keys()].filter((at) => lines.some((cells) => cells[at]))
  const [first = []] = lines
  // rows that were copied without their headings begin with a figure
  const head = first.some((text) => figure.test(text) && !year.test(text)) ? null : first
  const body = lines.slice(head ? 1 : 0).filter((cells) => cells.some(Boolean))
  const figures = columns.filter((at) => {
    const texts = filled(body.map((cells) => cells[at] ?? ''))
    return texts.some((text) => figure.test(text)) && texts.every((text) => text === '-' || figure.test(text))
  })
  const rowOf = (cells: readonly string[]) =>
    columns.map((at) => ({text: cells[at] ?? '', number: figures.includes(at), column: head?.[at] ?? ''}))
  return {kind: 'table', head: head ? rowOf(head) : [], rows: body.map(rowOf)}
}
