import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    interest: InterestTable
    postChange: PostChangeTable
  }
}

/** The columns shared by the `interest` and `postChange` tables. `unitId` is the ID of the province. */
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
  /** The government agency that does business with the company or person named in `party`. */
  agencyId: string | null
  words: string | null
  declaredOn: Day
  givenUpOn: Day | null
  /** The date on which the interest was withdrawn as entered in error. A withdrawn interest is ignored everywhere. */
  withdrawnOn: Day | null
}

/**
 * Records that an order moved an official into, out of or between positions designated by the National Anti-Corruption
 * Commission (NACC).
 */
export type PostChangeTable = CommonColumns & {
  orderId: string
  name: string
  postTaken: string | null
  postLeft: string | null
  orderedOn: Day
  effectiveOn: Day
  /**
   * The status of this position change. `standing` means that it is valid. `waived` means that HR found that the
   * position is not one designated by the anti-corruption commission (NACC). `void` means that the personnel order
   * behind it was cancelled or corrected.
   */
  state: 'standing' | 'waived' | 'void'
  /** The date on which the official affirmed that the recorded interests are complete. */
  declaredOn: Day | null
  naccToldOn: Day | null
  naccLetter: string | null
}
