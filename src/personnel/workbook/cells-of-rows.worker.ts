// The worker thread of `cellsOfRows`.
import {parseSheets} from '../../platform/sheets/parse-sheet.ts'
import {answer} from '../../platform/sheets/worker.ts'
import type {PlainTable} from '../../platform/table/read-table.ts'
import type {CellsTask} from './cells-of-rows.ts'
import {officialsTable} from './read-officials.ts'

await answer<CellsTask, never, PlainTable>(async ({bytes, rows, ...options}) =>
  officialsTable(await parseSheets(bytes), options).plain(rows),
)
