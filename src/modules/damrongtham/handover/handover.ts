// Handovers between the centre and the HR group. Complaints against an official go to HR, and complaints about a
// service come from HR to the centre.
import type {Day} from '#thai'
import {matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'

declare module '#core' {
  interface Database {
    handover: HandoverTable
  }
}

/** Links a matter to an HR docket. The centre's pages never show the docket. */
export type HandoverTable = {
  id: string
  matterId: string
  docketId: string
  complainantId: string | null
  /** The date on which the centre handed the matter to HR. Null if the complaint started as a docket. */
  handedOn: Day | null
  /** The date on which the centre first notified the petitioner, if it did so before the handover. */
  toldOn: Day | null
  /** The date on which HR transferred the complaint to the centre. */
  cameOn: Day | null
  recordedAt: string
  recordedByName: string
}

export const handoverPath = (matterId: string): string => `${matterPath(matterId)}/handover`

/**
 * Whether a matter can be handed over to HR. A referral that is with an agency, or whose answer is unchecked, must be
 * finished first.
 */
export const canHandOverMatter = ({state}: Pick<MatterTable, 'state'>): boolean =>
  ['new', 'ours', 'checked'].includes(state)
