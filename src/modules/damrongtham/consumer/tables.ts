import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    consumerDispute: DisputeTable
    mediation: MediationTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

/** A consumer dispute. It shares the ID of its matter, whose petitioner is the buyer. */
export type DisputeTable = Recorded & {
  unitId: string
  firmName: string
  firmTaxNumber: string | null
  firmAddress: string | null
  goods: string
  boughtOn: Day | null
  price: number | null
  paidBy: string | null
  damage: string
  wish: string
  evidence: string | null
  evidenceComplete: number
  /** The required notices that the buyer was given, as a JSON list. */
  notices: Json<string[]>
  /**
   * The date on which the buyer was given the last of the required notices. Null while a notice is outstanding, or if
   * no date was entered.
   */
  noticesToldOn: Day | null
  /** 1 if the buyer agreed to be named in documents. */
  mayName: number
  evidenceWanted: string | null
  evidenceAskedOn: Day | null
  evidenceLetter: string | null
  settledOn: Day | null
  terms: string | null
  unsettledKnownOn: Day | null
  unsettledWhy: string | null
  referredOn: Day | null
  opinion: string | null
  letter: string | null
  /** The number of the letter to the consumer about the referral. */
  secondLetter: string | null
  /** The date of the sub-committee's decision. */
  decidedOn: Day | null
  decision: string | null
  version: number
}

export type MediationTable = Recorded & {
  disputeId: string
  round: number
  invitedOn: Day
  plannedOn: Day
  beginsAt: string
  venue: string
  letter: string | null
  /** The number of the letter to the consumer. */
  secondLetter: string | null
  heldOn: Day | null
  present: string | null
  offer: string | null
  result: 'agreed' | 'again' | 'failed' | null
  /** Set if the meeting was entered by mistake. The row remains, because a document was issued under its ID. */
  withdrawnOn: Day | null
}
