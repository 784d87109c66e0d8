// Makes Word's paragraphs and tables of blocks, and says which of them a page break must not part.
import {
  BorderStyle,
  type IParagraphOptions,
  LineRuleType,
  Paragraph,
  Table,
  TableBorders,
  TableCell,
  TableLayoutType,
  TableRow,
  WidthType,
} from 'docx'

/** `splits`: so long that it may go on overleaf; Word cuts off a row that neither fits a page nor may be split. */
type Row = {cells: Block[][]; head?: boolean; splits?: boolean}

type Grid = {widths: number[]; rows: Row[]; lined: boolean}

/** `clings`: the block, such as a signature, never begins a page but takes the end of the text with it. */
export type Block = ({paragraph: IParagraphOptions} | {grid: Grid}) & {clings?: boolean}

export const clinging = ([first, ...rest]: Block[]): Block[] => (first ? [{...first, clings: true}, ...rest] : [])

/** Keeps each paragraph with the next block, so that all the blocks move to a new page together. */
export const onOnePage = (blocks: Block[]): Block[] =>
  blocks.map((block, at) =>
    'paragraph' in block && at < blocks.length - 1
      ? {...block, paragraph: {...block.paragraph, keepLines: true, keepNext: true}}
      : block,
  )

/** How many paragraphs or rows move with a clinging block: the closing words, and one before them. */
const takenAlong = 2

export const cellPadding = 80

const thin = {style: BorderStyle.SINGLE, size: 4, color: '000000'}
const borders = {top: thin, bottom: thin, left: thin, right: thin}

/** Word requires a paragraph after a table; this one takes up six points. */
export const narrowGap = {spacing: {after: 0, line: 120, lineRule: LineRuleType.EXACT}}

/** The same where nothing follows it: one point, and hidden. */
const noGap = {spacing: {after: 0, line: 20, lineRule: LineRuleType.EXACT}, run: {vanish: true, size: 2}}

/** Returns a clinging block as further rows of a table without lines, or no rows if it does not fit that table. */
function asFurtherRows(block: Block, {lined, widths}: Grid): Row[] {
  if (!block.clings || lined) return []
  if ('paragraph' in block) return [{cells: [[block]]}]
  return block.grid.widths.length === 1 || block.grid.widths.join() === widths.join() ? block.grid.rows : []
}

/** LibreOffice cannot keep a one-row table with what follows, so a footer or further signatures become rows of it. */
function withClingingRows(blocks: readonly Block[]): Block[] {
  const joined: Block[] = []
  for (const block of blocks) {
    const last = joined.at(-1)
    const grid = last && 'grid' in last ? last.grid : null
    const rows = grid ? asFurtherRows(block, grid) : []
    if (grid && rows.length > 0) joined[joined.length - 1] = {...last, grid: {...grid, rows: [...grid.rows, ...rows]}}
    else joined.push(block)
  }
  return joined
}

/** How much of the text a block takes along to a signature. A line that was typed empty counts for nothing. */
function linesIn(block: Block): number {
  if ('grid' in block) return block.grid.rows.length
  return block.paragraph.children?.length === 0 ? 0 : 1
}

/** `keepWithNext`: how many paragraphs or rows at the end stay with what follows them. */
export function flowOf(blocks: readonly Block[], keepWithNext = 0): (Paragraph | Table)[] {
  const made: (Paragraph | Table)[] = []
  let left = keepWithNext
  for (const block of withClingingRows(blocks).toReversed()) {
    const keep = left > 0 && {keepNext: true}
    if ('paragraph' in block) made.push(new Paragraph({widowControl: true, ...block.paragraph, ...keep}))
    else {
      // The last row stays with the gap paragraph, which alone would make a blank page. That row is often a
      // total, so it also takes the row before it along.
      const rows = block.clings ? block.grid.rows.length : Math.max(block.grid.lined ? 2 : 1, left)
      made.push(new Paragraph({...(made.length > 0 ? narrowGap : noGap), ...keep}), tableOf(block.grid, rows))
    }
    left = block.clings ? takenAlong : left - linesIn(block)
    // the line before a table says what stands in it
    if ('grid' in block && block.grid.lined) left = Math.max(1, left)
  }
  return made.reverse()
}

function tableOf({widths, rows, lined}: Grid, keepWithNext: number): Table {
  const width = {size: widths.reduce((sum, each) => sum + each, 0), type: WidthType.DXA}
  const across = {width, columnSpan: widths.length}
  const rowOf = ({cells, head = false, splits = false}: Row, at: number) =>
    new TableRow({
      tableHeader: head,
      cantSplit: !splits,
      children: cells.map(
        (blocks, column) =>
          new TableCell({
            ...(cells.length === 1 && !lined ? across : {width: {size: widths[column] ?? 0, type: WidthType.DXA}}),
            ...(lined && {borders}),
            children: flowOf(blocks, head || (at >= rows.length - keepWithNext && !splits) ? blocks.length : 0),
          }),
      ),
    })
  return new Table({
    width,
    columnWidths: widths,
    layout: TableLayoutType.FIXED,
    ...(lined ? {margins: {left: cellPadding, right: cellPadding}} : {borders: TableBorders.NONE}),
    rows: rows.map(rowOf),
  })
}
