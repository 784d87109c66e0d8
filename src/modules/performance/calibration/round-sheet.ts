import type {NewEvent, Reader} from '#core'
import {buildListExportEvent} from '#services/lists'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {roundSubject} from '../round/round.ts'

const type = 'performance.appraisals.exported'

/**
 * Returns the builder of the event that an export of appraisals records. `details.list` names the exported list. `round`
 * is null if the file is of no single round, and the event then belongs to the province.
 */
export async function buildRoundExportEvent(
  db: Reader,
  round: AppraisalRoundTable | null,
  details: {list: string} & Record<string, string>,
): Promise<(rows: number) => NewEvent> {
  if (!round) return buildListExportEvent(db, type, {list: details.list})
  return (rows) => ({type, subject: roundSubject, subjectId: round.id, unitId: round.unitId, after: {rows, ...details}})
}
