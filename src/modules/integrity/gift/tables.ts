import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    gift: GiftTable
    giftPolicy: GiftPolicyTable
  }
}

/** The columns that both gift tables share. `unitId` is the ID of the province. */
type CommonColumns = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

export type GiftOutcome = 'returned' | 'handed-over' | 'kept'

export type GiftTable = CommonColumns & {
  /** The reporter's account. Null if the gift was reported on paper. */
  accountId: string | null
  officialId: string | null
  /** The reporter's name, position and agency as they were on the date of the report. */
  reporter: string
  post: string | null
  agency: string | null
  /** 1 if the reporter is the governor. No one in the province may rule on the governor's own gifts. */
  ofGovernor: number
  reportedOn: Day
  /** The required particulars that the report lacked, as a JSON list, and the date on which they were supplied. */
  itemsMissing: Json<string[]> | null
  completedOn: Day | null
  receivedOn: Day
  giver: string
  giverIs: 'connected' | 'colleague' | 'relative' | 'other'
  giverAddress: string | null
  /** The agency that the giver works for or has dealings with. */
  agencyId: string | null
  /** The gift's items (`Item[]` as JSON). `amount` is their total value in satang. */
  items: string
  amount: number
  occasion: string
  /**
   * The family member who accepted the gift, if any. `knownOn` is the date on which the reporter learnt of the gift.
   */
  receiver: string | null
  relation: string | null
  knownOn: Day | null
  state: 'reported' | 'decided' | 'closed' | 'withdrawn'
  sentUpOn: Day | null
  sentUpTo: string | null
  sentUpLetter: string | null
  /** The superior's ruling on whether the gift is to be returned, handed over or kept. */
  ruling: GiftOutcome | null
  rulingWords: string | null
  decidedOn: Day | null
  decidedByName: string | null
  /** What was actually done with the gift. It can be recorded before the ruling. */
  outcome: GiftOutcome | null
  settledOn: Day | null
  settledWords: string | null
}

export type GiftPolicyTable = CommonColumns & {
  fiscalYear: number
  words: string
  state: 'draft' | 'proposed' | 'declared'
  declaredOn: Day | null
  signatureId: string | null
}
