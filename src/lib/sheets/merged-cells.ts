// In merged cells only the first one is visible, so only its value counts, whatever the others still hold.
import type {Cell, MergedRange, Row} from './cell.ts'
import {corruptSheetRefusal} from './limits.ts'

const maxSteps = 10_000_000

/** Reads a range such as `B2:D4`. */
export function parseMergedRange(range: string): MergedRange {
  const [, left = '', top = '', right = '', bottom = ''] = /^([A-Z]{1,3})(\d+):([A-Z]{1,3})(\d+)$/.exec(range) ?? []
  if (left === '') return {top: 0, left: 0, bottom: -1, right: -1}
  return {top: Number(top), left: columnNumber(left), bottom: Number(bottom), right: columnNumber(right)}
}

const columnNumber = (letters: string): number =>
  [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1

/** The rows without the values hidden by merged ranges. @throws Refusal invalid for absurdly many ranges */
export function clearCellsHiddenByMerges(rows: Row[], merges: readonly MergedRange[]): Row[] {
  if (merges.length === 0) return rows
  const cellsOf = new Map(rows.map(({row, cells}) => [row, cells as Cell[]]))
  const first = rows[0]?.row ?? 0
  const last = rows.at(-1)?.row ?? 0
  let steps = 0
  for (const {top, left, bottom, right} of merges) {
    for (let row = Math.max(top, first); row <= Math.min(bottom, last); row += 1) {
      const cells = cellsOf.get(row)
      steps += 1 + (cells?.length ?? 0)
      if (steps > maxSteps) throw corruptSheetRefusal()
      clear(cells, row === top ? left + 1 : left, right)
    }
  }
  return rows.filter(({cells}) => cells.some((cell) => cell !== null))
}

function clear(cells: Cell[] | undefined, from: number, to: number): void {
  if (!cells) return
  for (let column = from; column <= to && column < cells.length; column += 1) cells[column] = null
}
