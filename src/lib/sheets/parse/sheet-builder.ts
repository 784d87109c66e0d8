// Builds sheets from the cells of any file format, enforcing the size limits as it goes.
import {
  type Cell,
  clearCellsHiddenByMerges,
  corruptSheetRefusal,
  isUnreadableCell,
  looksLikeHeadingRow,
  type MergedRange,
  maxCellCharacters,
  maxSheetRowNumber,
  type PackedRows,
  packRows,
  type Row,
  rowsPerPackedBlock,
  type Sheet,
  type SheetLimits,
  tooManyColumnsRefusal,
  tooManyRowsRefusal,
  tooManySheetsRefusal,
} from '#lib/sheets'

/**
 * Turns an overlong cell into an error cell, because the regular expressions that parse cells later are slow on very
 * long input.
 */
function limitCellLength(cell: Cell): Cell {
  const text = isUnreadableCell(cell) ? cell.text : cell
  if (typeof text !== 'string' || text.length <= maxCellCharacters) return cell
  return {bad: 'error', text: `${text.slice(0, 20).toWellFormed()}…`}
}

/**
 * Collects the sheets of one file. Call `add` for each cell, `endRow` after each row, and `endSheet` after each sheet.
 */
export class SheetBuilder {
  readonly sheets: Sheet[] = []
  readonly #most: SheetLimits
  #counted = 0
  #rows: Row[] = []
  #further: Row[] = []
  #packed: PackedRows[] = []
  #merges: MergedRange[] = []
  #endedMerges = 0
  readonly #hiddenColumns = new Set<number>()
  readonly #cells: Cell[] = []
  #struck = false

  constructor(limits: SheetLimits) {
    this.#most = limits
  }

  /** Adds a cell to the current row, repeated `times` times. Empty cells are ignored and count against no limit. */
  add(column: number, cell: Cell, struck = false, times = 1): void {
    if (cell === null) return
    if (!(column >= 0)) throw corruptSheetRefusal()
    if (column + times > this.#most.columns) throw tooManyColumnsRefusal(this.#most.columns)
    const cells = this.#cells
    while (cells.length < column) cells.push(null)
    for (let at = 0; at < times; at += 1) cells[column + at] = limitCellLength(cell)
    if (struck && (typeof cell !== 'string' || cell.trim() !== '')) this.#struck = true
  }

  endRow(row: number, hidden = false, times = 1): void {
    if (this.#cells.length === 0) return
    this.#counted += times
    if (this.#counted > this.#most.rows) throw tooManyRowsRefusal(this.#most.rows)
    if (!Number.isInteger(row) || row < 1 || row + times - 1 > maxSheetRowNumber) throw corruptSheetRefusal()
    for (let at = 0; at < times; at += 1) {
      const ended: Row = {row: row + at, cells: this.#cells.slice()}
      if (hidden) ended.hidden = true
      if (this.#struck) ended.struck = true
      if (this.#rows.length < this.#most.unpackedRows) this.#rows.push(ended)
      else if (this.#further.push(ended) >= Math.min(rowsPerPackedBlock, this.#most.unpackedRows)) this.#pack()
    }
    this.#cells.length = 0
    this.#struck = false
  }

  #pack(): void {
    const rows = this.#further
    if (rows.length > 0)
      this.#packed.push({
        first: rows[0]!.row,
        last: rows.at(-1)!.row,
        hasWords: rows.some(looksLikeHeadingRow),
        bytes: packRows(rows),
      })
    this.#further = []
  }

  /** Records a merged range, clipped to the row and column limits. */
  merge({top, left, ...end}: MergedRange): void {
    const bottom = Math.min(end.bottom, maxSheetRowNumber)
    const right = Math.min(end.right, this.#most.columns - 1)
    if (top >= 1 && bottom >= top && right >= left && (bottom > top || right > left))
      this.#merges.push({top, left, bottom, right})
  }

  /** Clips the merged ranges recorded since the last call, so that they end at `row` at the latest. */
  endMergesAt(row: number): void {
    for (const merge of this.#merges.splice(this.#endedMerges))
      this.merge({...merge, bottom: Math.min(merge.bottom, row)})
    this.#endedMerges = this.#merges.length
  }

  hideColumns(from: number, to: number): void {
    for (let at = Math.max(from, 0); at <= to && at < this.#most.columns; at += 1) this.#hiddenColumns.add(at)
  }

  endSheet(name: string, {from1904 = false, hidden = false} = {}): void {
    if (this.sheets.length === this.#most.sheets) throw tooManySheetsRefusal(this.#most.sheets)
    const sheet: Sheet = {name, rows: clearCellsHiddenByMerges(this.#rows, this.#merges), from1904}
    this.#pack()
    if (this.#packed.length > 0) sheet.packed = this.#packed
    if (this.#merges.length > 0) sheet.merges = this.#merges
    if (this.#hiddenColumns.size > 0) sheet.hiddenColumns = [...this.#hiddenColumns].sort((a, b) => a - b)
    this.sheets.push(hidden ? {name, rows: [], from1904, hidden} : sheet)
    this.#rows = []
    this.#packed = []
    this.#merges = []
    this.#endedMerges = 0
    this.#hiddenColumns.clear()
  }
}
