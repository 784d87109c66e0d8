// The worker thread of `readWorkbookRowCells`.

import {serveWorkerTasks} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import type {PlainTable} from '#lib/tables'
import type {CellsTask} from './cells-of-rows.ts'
import {officialsTable} from './read-officials.ts'

await serveWorkerTasks<CellsTask, never, PlainTable>(async ({bytes, rows, ...options}) =>
  officialsTable(await parseSheets(bytes), options).plain(rows),
)
