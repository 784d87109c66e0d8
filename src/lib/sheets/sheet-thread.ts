// Both ends of the way that sheets take from the thread that reads them.
import type {Row, Sheet} from './cell.ts'
import type {Limits} from './limits.ts'
import {answer, inWorker, sendInPieces} from './worker.ts'

type Task = {bytes: Uint8Array; most: Limits}

/** A sheet without its rows, or some rows of the sheet sent last. */
type Piece = Omit<Sheet, 'rows'> | Row[]

/** Runs a module that calls `answerWithSheets`. */
export async function sheetsFromThread(module: URL, task: Task, mostMs?: number): Promise<Sheet[]> {
  const sheets: (Omit<Sheet, 'rows'> & {rows: Row[]})[] = []
  const take = (piece: Piece) => {
    if (Array.isArray(piece)) sheets.at(-1)?.rows.push(...piece)
    else sheets.push({...piece, rows: []})
  }
  await inWorker(module, task, take, {mostMs})
  return sheets
}

export const answerWithSheets = (parse: (bytes: Uint8Array, most: Limits) => Promise<Sheet[]>): Promise<void> =>
  answer<Task, Piece, null>(async ({bytes, most}, send) => {
    for (const {rows, ...frame} of await parse(bytes, most)) {
      send(frame)
      const pieces = sendInPieces<Row>(send)
      for (const row of rows) pieces.add(row)
      pieces.end()
    }
    return null
  })
