// Reads a workbook or CSV file without blocking the rest of the program.
import type {Row, Sheet} from './cell.ts'
import {checkFileSize, type Limits, limits} from './limits.ts'
import {inWorker} from './worker.ts'

export type SheetTask = {bytes: Uint8Array; most: Limits}

/** A sheet without its rows, or some rows of the sheet sent last. */
export type SheetPiece = Omit<Sheet, 'rows'> | Row[]

/**
 * What `parseSheets` gives, read in a thread of its own. `rows` lowers the limit of rows, at which reading stops.
 * @throws Refusal too-large, invalid
 */
export async function readSheets(bytes: Uint8Array, {rows = limits.rows}: {rows?: number} = {}): Promise<Sheet[]> {
  checkFileSize(bytes)
  return sheetsFromThread({bytes, most: {...limits, rows: Math.min(rows, limits.rows)}})
}

export async function sheetsFromThread(task: SheetTask): Promise<Sheet[]> {
  const sheets: (Omit<Sheet, 'rows'> & {rows: Row[]})[] = []
  await inWorker<SheetTask, SheetPiece, null>(new URL('./sheet.worker.ts', import.meta.url), task, (piece) => {
    if (Array.isArray(piece)) sheets.at(-1)?.rows.push(...piece)
    else sheets.push({...piece, rows: []})
  })
  return sheets
}

/** The first visible sheet. */
export const readSheet = async (bytes: Uint8Array, _known?: {headings?: readonly string[]}): Promise<Sheet> =>
  (await readSheets(bytes)).find(({hidden}) => !hidden)!
