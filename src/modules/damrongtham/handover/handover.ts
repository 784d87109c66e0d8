// A matter against an official goes to the HR group, and a complaint about a service comes from there.
import type {Day} from '#thai'
import {matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'

declare module '#core' {
  interface Database {
    handover: HandoverTable
  }
}

/** Ties a matter to a docket. No page of the centre shows the docket. */
export type HandoverTable = {
  id: string
  matterId: string
  docketId: string
  complainantId: string | null
  /** Null where the docket was there first. */
  handedOn: Day | null
  /** When the centre had first told him, before it handed the matter over. */
  toldOn: Day | null
  /** The day on which it came from the docket. */
  cameOn: Day | null
  recordedAt: string
  recordedByName: string
}

export const handoverPath = (matterId: string): string => `${matterPath(matterId)}/handover`

/** While an agency has it, or its answer is unchecked, the letter has to come to its end first. */
export const mayHandOver = ({state}: Pick<MatterTable, 'state'>): boolean => ['new', 'ours', 'checked'].includes(state)
