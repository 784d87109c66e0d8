// Shared code for the spreadsheet exports of an appraisal round: the file name, the download event and batched reading
// of rows.

import type {Translate} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import type {SpreadsheetExport} from '#services/lists'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {formatAppraisalRoundName, roundSubject} from '../round/round.ts'

/**
 * Returns the file name and audit trail event of a round's export. `list` names the exported list in the event. `round`
 * is null while no round has appraisals, and the file is then empty.
 */
export const buildRoundExportMetadata = (
  round: AppraisalRoundTable | null,
  {title, list, t, more = {}}: {title: string; list: string; t: Translate; more?: object},
): Pick<SpreadsheetExport, 'name' | 'eventOf'> => ({
  name: round ? `${title} ${formatAppraisalRoundName(round, {t})}` : title,
  eventOf: (count) => ({
    type: 'performance.appraisals.exported',
    subject: roundSubject,
    subjectId: round?.id ?? 'none',
    unitId: round?.unitId ?? null,
    after: {rows: count, list, ...more},
  }),
})

const batchSize = 1000

/**
 * Creates a generator that reads a long list in batches of 1,000, each starting after the previous batch's last row,
 * and converts the rows to cells.
 */
export const createBatchedRowStream = <Row>(fetch: (last: Row | null, limit: number) => Promise<Row[]>) =>
  async function* cells(cellsOf: (row: Row) => ExportCellValue[]): AsyncGenerator<ExportCellValue[], undefined> {
    for (let last: Row | null = null; ;) {
      const some: Row[] = await fetch(last, batchSize)
      for (const row of some) yield cellsOf(row)
      last = some.at(-1) ?? null
      if (some.length < batchSize) return
    }
  }
