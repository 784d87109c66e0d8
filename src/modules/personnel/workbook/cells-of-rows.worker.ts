// The worker thread of `readWorkbookRowCells`.

import {answer} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import type {PlainTable} from '#lib/tables'
import type {CellsTask} from './cells-of-rows.ts'
import {officialsTable} from './read-officials.ts'

await answer<CellsTask, never, PlainTable>(async ({bytes, rows, ...options}) =>
  officialsTable(await parseSheets(bytes), options).plain(rows),
)
