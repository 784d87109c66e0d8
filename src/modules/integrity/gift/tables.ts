import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    gift: GiftTable
    giftPolicy: GiftPolicyTable
  }
}

/** `unitId` is the province. */
type Own = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

export type GiftOutcome = 'returned' | 'handed-over' | 'kept'

export type GiftTable = Own & {
  /** Null for a report on paper. */
  accountId: string | null
  officialId: string | null
  /** Who reports it, as he was called and posted on that day. */
  reporter: string
  post: string | null
  agency: string | null
  /** Nobody in the province decides the governor's own. */
  ofGovernor: number
  reportedOn: Day
  /** The required particulars that the report lacked, as a JSON list, and the date on which they were supplied. */
  itemsMissing: Json<string[]> | null
  completedOn: Day | null
  receivedOn: Day
  giver: string
  giverIs: 'connected' | 'colleague' | 'relative' | 'other'
  giverAddress: string | null
  /** Where the giver works, or with whom he deals. */
  agencyId: string | null
  /** `Item[]` as JSON, and their value together in satang. */
  items: string
  amount: number
  occasion: string
  /** The member of the family who took it, and when the reporter learnt of that. */
  receiver: string | null
  relation: string | null
  knownOn: Day | null
  state: 'reported' | 'decided' | 'closed' | 'withdrawn'
  sentUpOn: Day | null
  sentUpTo: string | null
  sentUpLetter: string | null
  /** What was ordered. */
  ruling: GiftOutcome | null
  rulingWords: string | null
  decidedOn: Day | null
  decidedByName: string | null
  /** What was done, which may come before the order. */
  outcome: GiftOutcome | null
  settledOn: Day | null
  settledWords: string | null
}

export type GiftPolicyTable = Own & {
  fiscalYear: number
  words: string
  state: 'draft' | 'proposed' | 'declared'
  declaredOn: Day | null
  /** The lines under the signature, as JSON. */
  signature: string | null
}
