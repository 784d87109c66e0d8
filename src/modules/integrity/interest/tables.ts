import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    interest: InterestTable
    postChange: PostChangeTable
  }
}

/** `unitId` is the province. */
type Own = {id: string; unitId: string; officialId: string; recordedAt: string; recordedByName: string; version: number}

export type InterestTable = Own & {
  nature: 'contract' | 'shares' | 'concession' | 'job' | 'other'
  heldBy: 'self' | 'spouse'
  /** The firm or the person. */
  party: string
  /** The agency that it deals with. */
  agencyId: string | null
  words: string | null
  declaredOn: Day
  givenUpOn: Day | null
  /** It was entered by mistake, and counts nowhere. */
  withdrawnOn: Day | null
}

/** By one order somebody took a listed post, left one, or both. */
export type PostChangeTable = Own & {
  orderId: string
  name: string
  postTaken: string | null
  postLeft: string | null
  orderedOn: Day
  effectiveOn: Day
  /** `waived`: HR found that the post is not listed. `void`: the order was undone or corrected. */
  state: 'standing' | 'waived' | 'void'
  /** The day on which he said that his interests on record are all he has. */
  declaredOn: Day | null
  naccToldOn: Day | null
  naccLetter: string | null
}
