// The thread of readSheets.
import type {Row} from './cell.ts'
import {parseSheets} from './parse-sheet.ts'
import type {SheetPiece, SheetTask} from './read-sheet.ts'
import {answer, sendInPieces} from './worker.ts'

await answer<SheetTask, SheetPiece, null>(async ({bytes, most}, send) => {
  for (const {rows, ...frame} of await parseSheets(bytes, most)) {
    send(frame)
    const pieces = sendInPieces<Row>(send)
    for (const row of rows) pieces.add(row)
    pieces.end()
  }
  return null
})
