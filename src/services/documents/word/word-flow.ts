// Converts blocks to Word paragraphs and tables, and marks those that must stay together across page breaks.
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
import {DeferredRows} from './word-rows.ts'

/**
 * A table row. `splits` allows a very long row to continue on the next page, because Word would otherwise cut it off.
 */
type Row = {buildCells(): WordBlock[][]; head?: boolean; splits?: boolean}

/** A table. With `isDeferred`, its rows are built one at a time while the file is written. */
type Grid = {widths: number[]; rows: Row[]; lined: boolean; isDeferred?: boolean}

/**
 * A paragraph or table. With `clings`, the block (such as a signature) never starts a page alone: the end of the
 * preceding text moves with it.
 */
export type WordBlock = ({paragraph: IParagraphOptions} | {grid: Grid}) & {clings?: boolean}

export const keepWithPrevious = ([first, ...rest]: WordBlock[]): WordBlock[] =>
  first ? [{...first, clings: true}, ...rest] : []

/** Keeps each paragraph with the next block, so that all the blocks move to a new page together. */
export const keepOnOnePage = (blocks: WordBlock[]): WordBlock[] =>
  blocks.map((block, at) =>
    'paragraph' in block && at < blocks.length - 1
      ? {...block, paragraph: {...block.paragraph, keepLines: true, keepNext: true}}
      : block,
  )

/**
 * The number of paragraphs or rows that move to a new page together with a signature: the closing sentence and the one
 * before it.
 */
const linesKeptWithSignature = 2

export const cellPadding = 80

const thin = {style: BorderStyle.SINGLE, size: 4, color: '000000'}
const borders = {top: thin, bottom: thin, left: thin, right: thin}

/** Word requires a paragraph after a table; this one takes up six points. */
export const spacerParagraphFormat = {spacing: {after: 0, line: 120, lineRule: LineRuleType.EXACT}}

/** The paragraph that Word requires after a table when nothing else follows. It is one point high and hidden. */
const noGap = {spacing: {after: 0, line: 20, lineRule: LineRuleType.EXACT}, run: {vanish: true, size: 2}}

/**
 * Converts a block, such as a signature, into rows to append to the borderless table before it. This is done only for
 * blocks marked `clings`, which must stay on the same page as what precedes them. Returns no rows if the block's
 * columns do not fit the table.
 */
function asFurtherRows(block: WordBlock, {lined, widths}: Grid): Row[] {
  if (!block.clings || lined) return []
  if ('paragraph' in block) return [{buildCells: () => [[block]]}]
  return block.grid.widths.length === 1 || block.grid.widths.join() === widths.join() ? block.grid.rows : []
}

/**
 * Keeps a footer or further signatures on the same page as the borderless table before them, by adding them to it as
 * rows. LibreOffice cannot apply 'keep with next' to a table that has only one row.
 */
function withClingingRows(blocks: readonly WordBlock[]): WordBlock[] {
  const joined: WordBlock[] = []
  for (const block of blocks) {
    const last = joined.at(-1)
    const grid = last && 'grid' in last ? last.grid : null
    const rows = grid ? asFurtherRows(block, grid) : []
    if (grid && rows.length > 0) joined[joined.length - 1] = {...last, grid: {...grid, rows: [...grid.rows, ...rows]}}
    else joined.push(block)
  }
  return joined
}

/**
 * Counts one line for a paragraph or for each table row, and none for an empty paragraph. The count decides how much
 * text stays on the same page as a signature.
 */
function countLines(block: WordBlock): number {
  if ('grid' in block) return block.grid.rows.length
  return block.paragraph.children?.length === 0 ? 0 : 1
}

/**
 * Converts blocks to Word paragraphs and tables. The last `keepWithNext` paragraphs or rows stay on the same page as
 * whatever follows.
 */
export function layOutWordBlocks(blocks: readonly WordBlock[], keepWithNext = 0): (Paragraph | Table)[] {
  const made: (Paragraph | Table)[] = []
  let left = keepWithNext
  for (const block of withClingingRows(blocks).toReversed()) {
    const keep = left > 0 && {keepNext: true}
    if ('paragraph' in block) made.push(new Paragraph({widowControl: true, ...block.paragraph, ...keep}))
    else {
      // Word needs an empty paragraph after a table. Keep the table's last row on the same page as that paragraph, so
      // that the paragraph cannot produce a blank page. The last row is often a total, which should not stand alone, so
      // keep the row before it there too.
      const rows = block.clings ? block.grid.rows.length : Math.max(block.grid.lined ? 2 : 1, left)
      made.push(
        new Paragraph({...(made.length > 0 ? spacerParagraphFormat : noGap), ...keep}),
        buildTable(block.grid, rows),
      )
    }
    left = block.clings ? linesKeptWithSignature : left - countLines(block)
    // The line before a table is its caption, so it stays on the same page.
    if ('grid' in block && block.grid.lined) left = Math.max(1, left)
  }
  return made.reverse()
}

function buildTable({widths, rows, lined, isDeferred}: Grid, keepWithNext: number): Table {
  const width = {size: widths.reduce((sum, each) => sum + each, 0), type: WidthType.DXA}
  const across = {width, columnSpan: widths.length}
  const rowOf = ({buildCells, head = false, splits = false}: Row, at: number) =>
    new TableRow({
      tableHeader: head,
      cantSplit: !splits,
      children: buildCells().map(
        (blocks, column, cells) =>
          new TableCell({
            ...(cells.length === 1 && !lined ? across : {width: {size: widths[column] ?? 0, type: WidthType.DXA}}),
            ...(lined && {borders}),
            children: layOutWordBlocks(
              blocks,
              head || (at >= rows.length - keepWithNext && !splits) ? blocks.length : 0,
            ),
          }),
      ),
    })
  const table = new Table({
    width,
    columnWidths: widths,
    layout: TableLayoutType.FIXED,
    ...(lined ? {margins: {left: cellPadding, right: cellPadding}} : {borders: TableBorders.NONE}),
    rows: isDeferred ? [] : rows.map(rowOf),
  })
  if (isDeferred) table.addChildElement(new DeferredRows(rows.map((row, at) => () => rowOf(row, at))))
  return table
}
