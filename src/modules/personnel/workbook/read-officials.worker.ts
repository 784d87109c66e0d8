// The worker thread of `readOfficialsFile`. It sends rows while it reads others, so that it never holds all of them.

import {answer, sendInPieces} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {type ReadingFrame, readEachOfficial} from './read-officials.ts'
import type {ReadingPiece, ReadingTask} from './read-officials-file.ts'
import type {RefusedRow, RowRead} from './reading.ts'

await answer<ReadingTask, ReadingPiece, ReadingFrame>(async ({bytes, ...options}, send) => {
  const sheets = await parseSheets(bytes)
  const good = sendInPieces<RowRead>((rows) => send({rows}))
  const refused = sendInPieces<RefusedRow>((rows) => send({refused: rows}))
  const frame = readEachOfficial(sheets, options, {good: good.add, refused: refused.add})
  good.end()
  refused.end()
  return frame
})
