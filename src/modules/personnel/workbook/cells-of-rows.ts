// Rereads the original cell texts of the workbook rows that an import rejected.
import {runInWorker} from '#lib/sheets'
import type {ImportedTableExtract} from '#lib/tables'
import type {WorkbookParseOptions} from './read-officials.ts'

export type ReadWorkbookCellsTask = WorkbookParseOptions & {bytes: Uint8Array; rows: readonly number[]}

const worker = new URL('./cells-of-rows.worker.ts', import.meta.url)

/**
 * Rereads the cells of the given workbook rows in a worker thread.
 * @throws Refusal `too-large` or `invalid` if the file cannot be read
 */
export const readWorkbookRowCells = (task: ReadWorkbookCellsTask): Promise<ImportedTableExtract> =>
  runInWorker<ReadWorkbookCellsTask, never, ImportedTableExtract>(worker, task)
