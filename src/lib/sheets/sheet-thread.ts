// Transfers parsed sheets from a worker thread to its caller. This file holds both the sending and the receiving side.
import type {Row, Sheet} from './cell.ts'
import type {SheetLimits} from './limits.ts'
import {createBatchedSender, runInWorker, serveWorkerTasks} from './worker.ts'

type Task = {bytes: Uint8Array; most: SheetLimits}

/** A message from the worker: a sheet without its rows, or a batch of rows for the latest sheet. */
type Piece = Omit<Sheet, 'rows'> | Row[]

/** Runs a worker module that calls `serveSheetParserInWorker`, and collects the sheets that it sends. */
export async function parseSheetsInWorker(module: URL, task: Task, maxMs?: number): Promise<Sheet[]> {
  const sheets: (Omit<Sheet, 'rows'> & {rows: Row[]})[] = []
  const take = (piece: Piece) => {
    if (Array.isArray(piece)) sheets.at(-1)?.rows.push(...piece)
    else sheets.push({...piece, rows: []})
  }
  await runInWorker(module, task, take, {maxMs})
  return sheets
}

export const serveSheetParserInWorker = (
  parse: (bytes: Uint8Array, most: SheetLimits) => Promise<Sheet[]>,
): Promise<void> =>
  serveWorkerTasks<Task, Piece, null>(async ({bytes, most}, send) => {
    for (const {rows, ...frame} of await parse(bytes, most)) {
      send(frame)
      const pieces = createBatchedSender<Row>(send)
      for (const row of rows) pieces.add(row)
      pieces.end()
    }
    return null
  })
