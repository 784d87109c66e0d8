import type {Day} from '#thai'
import type {MatterNature, MatterOutcome, MatterState, PetitionerKind, ReplyChannel} from './matter.ts'

declare module '#core' {
  interface Database {
    matter: MatterTable
    petitioner: PetitionerTable
    matterNote: MatterNoteTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

export type MatterTable = Recorded & {
  /** The ID of the province. */
  unitId: string
  fiscalYear: number
  number: number
  receivedOn: Day
  /**
   * The channel, topic, importance and place are stored as text, copied from the office's lists at the time of entry.
   */
  channel: string
  nature: MatterNature
  topic: string | null
  importance: string | null
  urgent: number
  title: string
  what: string
  district: string | null
  subdistrict: string | null
  spot: string | null
  petitionerKind: PetitionerKind
  replyWay: ReplyChannel
  /** 1 if the petitioner consented to being identified to the agency. */
  mayShare: number
  state: MatterState
  /** The agency that is handling the matter, or that handled it last. */
  agencyId: string | null
  /** The date on which the petitioner was first notified of progress or of the result. */
  toldOn: Day | null
  /** For a matter that came from the HR group: the dates on which HR received it and first notified the petitioner. */
  firstReceivedOn: Day | null
  firstToldOn: Day | null
  outcome: MatterOutcome | null
  closedOn: Day | null
  joinedToId: string | null
  /** The ID of an earlier matter (petition) that this one refers back to, if any. */
  aboutId: string | null
  /** The date on which the centre last recorded which officials the matter concerns, or null if it has not done so. */
  concernAskedOn: Day | null
  /** 1 if only the centre may read the matter, as when it has not been triaged yet. */
  centreOnly: number | null
  searchText: string
  /** The date on which the matter's content was destroyed, leaving only the data for statistics. */
  destroyedOn: Day | null
  version: number
}

/**
 * A matter's petitioner. The blind indexes of the name and phone are used to find the same person's earlier matters.
 */
export type PetitionerTable = {
  id: string
  matterId: string
  identitySealed: string | null
  nameIndex: string | null
  phoneIndex: string | null
  /** The blind index of the petitioner's second phone number, if any. */
  otherPhoneIndex: string | null
  receiptHash: string
}

/**
 * A dated note on a matter, labelled by the message `matter.kind.<kind>`. The petitioner can read only notes of the
 * kind `told`.
 */
export type MatterNoteTable = Recorded & {
  matterId: string
  kind: 'note' | 'added' | 'told' | 'sorted' | 'closed' | 'reopened' | 'mistaken'
  onDay: Day
  words: string
}
