import type {TrigramTable} from '#core'
import type {CommitteeRecordMetadataColumns} from '../tables.ts'

declare module '#core' {
  interface Database {
    ballot: BallotTable
    resolutionLetter: ResolutionLetterTable
    /**
     * The text search index of resolutions. For each sequence of three characters (trigram), it lists the dates of the
     * resolutions that contain it. Dates are encoded with `toEpochDayNumber`.
     */
    resolutionTrigram: TrigramTable
  }
}

/**
 * A letter that gives notice of a resolution. `concerned` is the person it is about, who need not be the addressee,
 * because the letter may go to a superior. `letter` (its number) and `sentOn` are null in a draft.
 */
export type ResolutionLetterTable = CommitteeRecordMetadataColumns & {
  id: string
  resolutionId: string
  concerned: string | null
  addressee: string
  letter: string | null
  sentOn: string | null
  enclosure: string | null
  text: string
  /** The position in which the letter is signed. */
  signer: string
  version: number
}

export type BallotTable = {
  id: string
  resolutionId: string
  memberId: string
  choice: 'for' | 'against' | 'abstain'
  reason: string | null
  /** 1 if the secretary stated that the member gave no reason for dissenting. */
  withoutReason?: number | null
}
