// Lays out Word tables: with borders for data, or borderless to place elements side by side.
import {AlignmentType} from 'docx'
import {
  calculateColumnWidths,
  calculateMinTableWidth,
  estimateNameWidth,
  estimateTextWidthInLetters,
  textColumnWidths,
} from '../column-widths.ts'
import {childElements, type DocumentElement, type DocumentNode, getNodeText, hasClass} from '../elements.ts'
import {cmToTwips, fontSizes} from '../page-setup.ts'
import {cellPadding, type WordBlock} from './word-flow.ts'
import {type RunStyle, toWordLines} from './word-runs.ts'

type BlockConverter = (nodes: readonly DocumentElement[], place: {width: number; manner: RunStyle}) => WordBlock[]

/** Estimates the width of a bold Thai letter, in twentieths of a point. `size` is the font size in half-points. */
export const estimateLetterWidth = (size: number): number => size * 10 * 0.55

/** The height above which a row may split across pages. It is nearly the height of a landscape page. */
const maxUnsplitRowHeight = cmToTwips(16)

/** A blank column that the reader fills in is at least as wide as this word. */
const roomToFillIn = 'x'.repeat(22)

const lineHeightOf = (size: number): number => size * 10 * 1.6

/** Returns a table cell's plain text. Elements such as `p` and `br` become line breaks. */
function cellText(node: DocumentNode): string {
  if (typeof node === 'string') return node
  const isLine = node.tag === 'p' || node.tag === 'br' || hasClass(node, 'under')
  return (isLine ? '\n' : '') + node.children.map(cellText).join('')
}

const listNames = (node: DocumentElement | undefined): string[] =>
  node
    ? childElements(node).flatMap((child) => (hasClass(child, 'nowrap') ? getNodeText(child) : listNames(child)))
    : []

const lineBreak: DocumentElement = {tag: 'br', classes: [], attributes: {}, children: []}

/**
 * Word cannot be told to keep a name whole. A name that would not fit on its line therefore starts a new line, and one
 * that is wider than the column gets a line for each of its parts. `letters` is the column's width.
 */
function breakLinesAroundNames(node: DocumentElement, letters: number): DocumentElement {
  let line = ''
  const children = node.children.flatMap((child): DocumentNode[] => {
    const before = line.trim()
    line = (line + cellText(child)).split('\n').at(-1) ?? ''
    if (typeof child === 'string') return [child]
    if (!hasClass(child, 'nowrap')) return [breakLinesAroundNames(child, letters)]
    if (estimateNameWidth(line) <= letters) return [child]
    const name = getNodeText(child)
    const parts = estimateNameWidth(name) <= letters ? [name] : name.split(' ')
    line = parts.at(-1) ?? ''
    return parts.flatMap((part, at) => (at > 0 || before ? [lineBreak, part] : [part]))
  })
  return {...node, children}
}

/**
 * Converts a table to a Word block whose header repeats on every page. The font is reduced if the numbers, the parts
 * of the names and the text beside them would not otherwise fit.
 */
export function toWordTable(node: DocumentElement, width: number, blocksOf: BlockConverter): WordBlock[] {
  const rows = childElements(node).flatMap((part) =>
    childElements(part).map((row) => {
      const cells = childElements(row)
      return {head: part.tag === 'thead', cells, texts: cells.map((cell) => cellText(cell).trim())}
    }),
  )
  const columns = (rows[0]?.cells ?? []).map((heading, at) => [
    ...rows.map(({texts}) => texts[at] ?? ''),
    ...(hasClass(heading, 'fill-in') ? [roomToFillIn] : []),
  ])
  const figures = columns.map((_, at) => rows.slice(1).some(({cells}) => hasClass(cells[at] ?? '', 'number')))
  const names = columns.map((_, at) => rows.flatMap(({cells}) => listNames(cells[at])))
  const sizeFor = (textWidth: number) =>
    (width - columns.length * 2 * cellPadding) /
    calculateMinTableWidth(columns, names, textWidth) /
    estimateLetterWidth(1)
  const fitting = Math.min(
    sizeFor(textColumnWidths.readable),
    Math.max(fontSizes.dense, sizeFor(textColumnWidths.comfortable)),
  )
  const usual = hasClass(node, 'schedule-sheet') || hasClass(node, 'annex-sheet') ? fontSizes.dense : fontSizes.table
  const largest = hasClass(node, 'figures-sheet') ? fontSizes.figures : usual
  const size = Math.max(fontSizes.smallest, Math.min(largest, Math.floor(fitting)))
  const widths = calculateColumnWidths({columns, figures, names}, width, estimateLetterWidth(size), 2 * cellPadding)
  const linesTaken = (text: string, at: number) =>
    text.split('\n').length + (estimateTextWidthInLetters(text) * estimateLetterWidth(size)) / (widths[at] ?? width)
  const laidOut = rows.map(({head, cells, texts}) => ({
    head,
    splits: !head && texts.some((text, at) => linesTaken(text, at) * lineHeightOf(size) > maxUnsplitRowHeight),
    buildCells: () => cells.map((cell, at) => convertCell(cell, {head, size, width: widths[at] ?? 0, blocksOf})),
  }))
  return [{grid: {widths, rows: laidOut, lined: true, isDeferred: !hasPictureOrAutomaticList(node)}}]
}

const hasPictureOrAutomaticList = (node: DocumentElement): boolean =>
  (['img', 'ol', 'ul'].includes(node.tag) && !hasClass(node, 'paper-list')) ||
  childElements(node).some(hasPictureOrAutomaticList)

type Cell = {head: boolean; size: number; width: number; blocksOf: BlockConverter}

function convertCell(node: DocumentElement, {head, size, width, blocksOf}: Cell): WordBlock[] {
  // Widths are rounded down, so a column can be a fraction narrower than the name that it was made for.
  const cell = breakLinesAroundNames(node, (width + 1 - 2 * cellPadding) / estimateLetterWidth(size))
  const manner: RunStyle = {size, bold: cell.tag === 'th', white: 'lines'}
  const alignment = head ? AlignmentType.CENTER : hasClass(cell, 'number') ? AlignmentType.RIGHT : AlignmentType.LEFT
  const parts = childElements(cell)
  return parts.some(({tag}) => tag === 'p')
    ? blocksOf(parts, {width, manner: {...manner, white: 'collapsed'}})
    : toWordLines(cell.children, manner).map((children) => ({paragraph: {children, alignment}}))
}

/**
 * Places elements side by side in a borderless table with `across` columns. `first` fixes the widths of the leading
 * columns; the others share the rest equally.
 */
export function layOutSideBySide(
  elements: readonly DocumentElement[],
  across: number,
  width: number,
  draw: (element: DocumentElement, width: number) => WordBlock[],
  first: readonly number[] = [],
): WordBlock[] {
  if (elements.length === 0) return []
  const count = Math.min(across, elements.length)
  const taken = first.reduce((sum, each) => sum + each, 0)
  const widths = Array.from(
    {length: count},
    (_, at) => first[at] ?? Math.floor((width - taken) / (count - first.length)),
  )
  const rows = Array.from({length: Math.ceil(elements.length / count)}, (_, row) => ({
    buildCells: () =>
      widths.map((each, at) => {
        const element = elements[row * count + at]
        return element ? draw(element, each) : [{paragraph: {}}]
      }),
  }))
  return [{grid: {widths, rows, lined: false}}]
}
