// Lays out Word tables: with borders for data, or borderless to place elements side by side.
import {AlignmentType} from 'docx'
import {columnWidths, narrowestTable, textWidth} from '../column-widths.ts'
import {type DocumentElement, type DocumentNode, elementsIn, hasClass} from '../elements.ts'
import {cm, size as sizes} from '../page-setup.ts'
import {type Block, cellPadding} from './word-flow.ts'
import {linesOf, type Manner} from './word-runs.ts'

type BlocksOf = (nodes: readonly DocumentElement[], place: {width: number; manner: Manner}) => Block[]

/** The width of a bold Thai letter for a font size: half points in, twentieths of a point out. */
export const letterOf = (size: number): number => size * 10 * 0.55

/** The height above which a row may split across pages. It is nearly the height of a landscape page. */
const highestWhole = cm(16)

const lineHeightOf = (size: number): number => size * 10 * 1.6

/** The text of a cell with the line ends that its elements make. */
function linesIn(node: DocumentNode): string {
  if (typeof node === 'string') return node
  const isLine = node.tag === 'p' || node.tag === 'br' || hasClass(node, 'under')
  return (isLine ? '\n' : '') + node.children.map(linesIn).join('')
}

/**
 * Converts a table to a Word block whose header repeats on every page. The font is reduced if the numbers would not
 * otherwise fit.
 */
export function tableOf(node: DocumentElement, width: number, blocksOf: BlocksOf): Block[] {
  const rows = elementsIn(node).flatMap((part) =>
    elementsIn(part).map((row) => {
      const cells = elementsIn(row)
      return {head: part.tag === 'thead', cells, texts: cells.map((cell) => linesIn(cell).trim())}
    }),
  )
  const columns = (rows[0]?.cells ?? []).map((_, at) => rows.map(({texts}) => texts[at] ?? ''))
  const figures = columns.map((_, at) => rows.slice(1).some(({cells}) => hasClass(cells[at] ?? '', 'number')))
  const fitting = (width - columns.length * 2 * cellPadding) / narrowestTable(columns) / letterOf(1)
  const usual = hasClass(node, 'schedule-sheet') ? sizes.dense : sizes.table
  const largest = hasClass(node, 'figures-sheet') ? sizes.figures : usual
  const size = Math.max(sizes.smallest, Math.min(largest, Math.floor(fitting)))
  const widths = columnWidths({columns, figures}, width, letterOf(size), 2 * cellPadding)
  const linesTaken = (text: string, at: number) =>
    text.split('\n').length + (textWidth(text) * letterOf(size)) / (widths[at] ?? width)
  const laidOut = rows.map(({head, cells, texts}) => ({
    head,
    splits: !head && texts.some((text, at) => linesTaken(text, at) * lineHeightOf(size) > highestWhole),
    cells: cells.map((cell, at) => cellOf(cell, {head, size, width: widths[at] ?? 0, blocksOf})),
  }))
  return [{grid: {widths, rows: laidOut, lined: true}}]
}

type Cell = {head: boolean; size: number; width: number; blocksOf: BlocksOf}

function cellOf(cell: DocumentElement, {head, size, width, blocksOf}: Cell): Block[] {
  const manner: Manner = {size, bold: cell.tag === 'th', white: 'lines'}
  const alignment = head ? AlignmentType.CENTER : hasClass(cell, 'number') ? AlignmentType.RIGHT : AlignmentType.LEFT
  const parts = elementsIn(cell)
  return parts.some(({tag}) => tag === 'p')
    ? blocksOf(parts, {width, manner: {...manner, white: 'collapsed'}})
    : linesOf(cell.children, manner).map((children) => ({paragraph: {children, alignment}}))
}

/**
 * Places elements side by side in a borderless table with `across` columns. `first` fixes the widths of the leading
 * columns; the others share the rest equally.
 */
export function besideEachOther(
  things: readonly DocumentElement[],
  across: number,
  width: number,
  draw: (thing: DocumentElement, width: number) => Block[],
  first: readonly number[] = [],
): Block[] {
  if (things.length === 0) return []
  const count = Math.min(across, things.length)
  const taken = first.reduce((sum, each) => sum + each, 0)
  const widths = Array.from(
    {length: count},
    (_, at) => first[at] ?? Math.floor((width - taken) / (count - first.length)),
  )
  const rows = Array.from({length: Math.ceil(things.length / count)}, (_, row) => ({
    cells: widths.map((each, at) => {
      const thing = things[row * count + at]
      return thing ? draw(thing, each) : [{paragraph: {}}]
    }),
  }))
  return [{grid: {widths, rows, lined: false}}]
}
