// The worker thread of `readWorkbookRowCells`.

import {serveWorkerTasks} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import type {ImportedTableExtract} from '#lib/tables'
import type {ReadWorkbookCellsTask} from './cells-of-rows.ts'
import {readOfficialsTable} from './read-officials.ts'

await serveWorkerTasks<ReadWorkbookCellsTask, never, ImportedTableExtract>(async ({bytes, rows, ...options}) =>
  readOfficialsTable(await parseSheets(bytes), options).plain(rows),
)
