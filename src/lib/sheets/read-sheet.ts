// Reads a workbook or CSV file without blocking the rest of the program.
import type {Sheet} from './cell.ts'
import {checkFileSize, sheetLimits} from './limits.ts'
import {parseSheetsInWorker} from './sheet-thread.ts'

/**
 * Parses a spreadsheet file in a worker thread. `rows` lowers the maximum number of rows.
 * @throws Refusal too-large, invalid
 */
export async function readSheets(bytes: Uint8Array, {rows = sheetLimits.rows}: {rows?: number} = {}): Promise<Sheet[]> {
  checkFileSize(bytes)
  return parseSheetsInWorker(new URL('./parse/sheet.worker.ts', import.meta.url), {
    bytes,
    most: {...sheetLimits, rows: Math.min(rows, sheetLimits.rows)},
  })
}
