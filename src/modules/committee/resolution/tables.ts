import type {TrigramTable} from '#core'
import type {Recorded} from '../tables.ts'

declare module '#core' {
  interface Database {
    ballot: BallotTable
    resolutionLetter: ResolutionLetterTable
    /** Each shelf is a day, numbered by `dayNumber`. */
    resolutionTrigram: TrigramTable
  }
}

/**
 * A letter that tells of a resolution. `concerned`: the person it is about, who need not be the addressee: it may go to
 * his superior. `letter` and `sentOn` are null while it is a draft.
 */
export type ResolutionLetterTable = Recorded & {
  id: string
  resolutionId: string
  concerned: string | null
  addressee: string
  letter: string | null
  sentOn: string | null
  enclosure: string | null
  text: string
  signer: string
  version: number
}

export type BallotTable = {
  id: string
  resolutionId: string
  memberId: string
  choice: 'for' | 'against' | 'abstain'
  reason: string | null
}
