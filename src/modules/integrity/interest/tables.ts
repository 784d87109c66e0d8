import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    interest: InterestTable
    postChange: PostChangeTable
  }
}

/** The columns that both tables share. `unitId` is the ID of the province. */
type CommonColumns = {
  id: string
  unitId: string
  officialId: string
  recordedAt: string
  recordedByName: string
  version: number
}

export type InterestTable = CommonColumns & {
  nature: 'contract' | 'shares' | 'concession' | 'job' | 'other'
  heldBy: 'self' | 'spouse'
  /** The name of the business or person in which the official has the interest. */
  party: string
  /** The agency with which the party has dealings. */
  agencyId: string | null
  words: string | null
  declaredOn: Day
  givenUpOn: Day | null
  /** The date on which the interest was withdrawn as entered in error. A withdrawn interest is ignored everywhere. */
  withdrawnOn: Day | null
}

/** Records that, under one order, an official took up an NACC-designated position, left one, or both. */
export type PostChangeTable = CommonColumns & {
  orderId: string
  name: string
  postTaken: string | null
  postLeft: string | null
  orderedOn: Day
  effectiveOn: Day
  /**
   * `standing` means in force. `waived` means that HR found the position not to be designated. `void` means that the
   * order was cancelled or corrected.
   */
  state: 'standing' | 'waived' | 'void'
  /** The date on which the official affirmed that the recorded interests are complete. */
  declaredOn: Day | null
  naccToldOn: Day | null
  naccLetter: string | null
}
