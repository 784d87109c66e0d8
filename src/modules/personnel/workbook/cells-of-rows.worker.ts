// The worker thread of `readWorkbookRowCells`.

import {serveWorkerTasks} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import type {ImportedTableExtract} from '#lib/tables'
import type {ReadWorkbookCellsTask} from './cells-of-rows.ts'
import {readOfficialsTable} from './read-officials.ts'

await serveWorkerTasks<ReadWorkbookCellsTask, never, ImportedTableExtract>(async ({bytes, rows, ...options}) => {
  const sheets = await parseSheets(bytes)
  const whole = readOfficialsTable(sheets, options)
  return (whole.rows.length > 0 ? whole : readOfficialsTable(sheets, {...options, isUpdate: true})).plain(rows)
})
