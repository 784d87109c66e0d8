// Reads a personnel workbook from its bytes, in a worker thread.
import {checkFileSize, runInWorker} from '#lib/sheets'
import {assembleWorkbookParseResult, type WorkbookParseOptions, type WorkbookParseSummary} from './read-officials.ts'
import type {OfficialsWorkbookParseResult, ParsedOfficialRow, RejectedOfficialRow} from './reading.ts'

export type WorkbookParseTask = {bytes: Uint8Array} & WorkbookParseOptions
export type ParsedRowBatch = {rows: ParsedOfficialRow[]} | {refused: RejectedOfficialRow[]}

const worker = new URL('./read-officials.worker.ts', import.meta.url)

/**
 * Parses a personnel workbook in a worker thread.
 * @throws Refusal `too-large` or `invalid` if the file itself cannot be read
 */
export async function readOfficialsFile(
  bytes: Uint8Array,
  options: WorkbookParseOptions,
): Promise<OfficialsWorkbookParseResult> {
  checkFileSize(bytes)
  const rows: ParsedOfficialRow[] = []
  const refused: RejectedOfficialRow[] = []
  const task: WorkbookParseTask = {bytes, ...options}
  const frame = await runInWorker<WorkbookParseTask, ParsedRowBatch, WorkbookParseSummary>(worker, task, (piece) => {
    if ('rows' in piece) for (const row of piece.rows) rows.push(row)
    else for (const row of piece.refused) refused.push(row)
  })
  return assembleWorkbookParseResult(frame, rows, refused)
}
