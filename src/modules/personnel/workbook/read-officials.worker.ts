// The worker thread of `readOfficialsFile`. It sends rows while it reads others, so that it never holds all of them.

import {createBatchedSender, serveWorkerTasks} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {parseOfficialRowsWithCallback, type WorkbookParseSummary} from './read-officials.ts'
import type {ParsedRowBatch, WorkbookParseTask} from './read-officials-file.ts'
import type {ParsedOfficialRow, RejectedOfficialRow} from './reading.ts'

await serveWorkerTasks<WorkbookParseTask, ParsedRowBatch, WorkbookParseSummary>(async ({bytes, ...options}, send) => {
  const sheets = await parseSheets(bytes)
  const good = createBatchedSender<ParsedOfficialRow>((rows) => send({rows}))
  const refused = createBatchedSender<RejectedOfficialRow>((rows) => send({refused: rows}))
  const frame = parseOfficialRowsWithCallback(sheets, options, {good: good.add, refused: refused.add})
  good.end()
  refused.end()
  return frame
})
