// Reads a workbook or CSV file without blocking the rest of the program.
import type {Sheet} from './cell.ts'
import {checkFileSize, limits} from './limits.ts'
import {sheetsFromThread} from './sheet-thread.ts'

/**
 * Parses a spreadsheet file in a worker thread. `rows` lowers the maximum number of rows.
 * @throws Refusal too-large, invalid
 */
export async function readSheets(bytes: Uint8Array, {rows = limits.rows}: {rows?: number} = {}): Promise<Sheet[]> {
  checkFileSize(bytes)
  return sheetsFromThread(new URL('./parse/sheet.worker.ts', import.meta.url), {
    bytes,
    most: {...limits, rows: Math.min(rows, limits.rows)},
  })
}
