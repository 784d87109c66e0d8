// Reads a personnel workbook from its bytes, in a worker thread.
import {checkFileSize, inWorker} from '#lib/sheets'
import {type ReadingFrame, type ReadingOptions, wholeReading} from './read-officials.ts'
import type {RefusedRow, RowRead, WorkbookReading} from './reading.ts'

export type ReadingTask = {bytes: Uint8Array} & ReadingOptions
export type ReadingPiece = {rows: RowRead[]} | {refused: RefusedRow[]}

const worker = new URL('./read-officials.worker.ts', import.meta.url)

/**
 * Parses a personnel workbook in a worker thread.
 * @throws Refusal `too-large` or `invalid` if the file itself cannot be read
 */
export async function readOfficialsFile(bytes: Uint8Array, options: ReadingOptions): Promise<WorkbookReading> {
  checkFileSize(bytes)
  const rows: RowRead[] = []
  const refused: RefusedRow[] = []
  const task: ReadingTask = {bytes, ...options}
  const frame = await inWorker<ReadingTask, ReadingPiece, ReadingFrame>(worker, task, (piece) => {
    if ('rows' in piece) for (const row of piece.rows) rows.push(row)
    else for (const row of piece.refused) refused.push(row)
  })
  return wholeReading(frame, rows, refused)
}
