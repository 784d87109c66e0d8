import type {NewEvent} from '#core'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {roundSubject} from '../round/round.ts'

/**
 * Returns the builder of the event that an export of appraisals records. `details.list` names the exported list. `round`
 * is null if the file is of no single round.
 */
export const buildRoundExportEvent =
  (round: AppraisalRoundTable | null, details: {list: string} & Record<string, string>) =>
  (count: number): NewEvent => ({
    type: 'performance.appraisals.exported',
    subject: roundSubject,
    subjectId: round?.id ?? 'none',
    unitId: round?.unitId ?? null,
    after: {rows: count, ...details},
  })
