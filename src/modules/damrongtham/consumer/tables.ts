import type {Json} from '#lib'
import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    consumerDispute: DisputeTable
    mediation: MediationTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

/** It has the id of its matter, whose petitioner is the buyer. */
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
  /** Those that the buyer was given, as JSON. */
  notices: Json<string[]>
  /** The date of the last notice. Null while a notice is missing, or if nobody stated the date. */
  noticesToldOn: Day | null
  /** The buyer agreed that papers name him. */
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
  /** By the sub-committee. */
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
  heldOn: Day | null
  present: string | null
  offer: string | null
  result: 'agreed' | 'again' | 'failed' | null
  /** It was entered by mistake. The row stays for the paper that was issued under its id. */
  withdrawnOn: Day | null
}
