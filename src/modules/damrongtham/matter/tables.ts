import type {Day} from '#thai'
import type {MatterState, Nature, Outcome, PetitionerKind, ReplyChannel} from './matter.ts'

declare module '#core' {
  interface Database {
    matter: MatterTable
    petitioner: PetitionerTable
    matterNote: NoteTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

export type MatterTable = Recorded & {
  /** The province. */
  unitId: string
  fiscalYear: number
  number: number
  receivedOn: Day
  /** Channel, topic, importance and places are words of the office's lists, as they were on the day. */
  channel: string
  nature: Nature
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
  /** He agreed that the agency learns who he is. */
  mayShare: number
  state: MatterState
  /** The agency that has it, or had it last. */
  agencyId: string | null
  /** When the petitioner first heard of its progress or its end. */
  toldOn: Day | null
  /** For one that the HR group had first: when it came there, and when he first heard from there. */
  firstReceivedOn: Day | null
  firstToldOn: Day | null
  outcome: Outcome | null
  closedOn: Day | null
  joinedToId: string | null
  /** The earlier matter that this one is about. */
  aboutId: string | null
  /** When the centre last said whom it concerns; null while nobody has. */
  concernAskedOn: Day | null
  /** 1: nobody here has sorted it yet, and the centre alone reads it. */
  centreOnly: number | null
  searchText: string
  /** Since then only what is counted is left of it. */
  destroyedOn: Day | null
  version: number
}

/** The indexes find the earlier matters of the same person. */
export type PetitionerTable = {
  id: string
  matterId: string
  identitySealed: string | null
  nameIndex: string | null
  phoneIndex: string | null
  /** Of the second number, where he gave two. */
  otherPhoneIndex: string | null
  receiptHash: string
}

/** A dated line in a matter. Its words are `matter.kind.<kind>`; the petitioner reads only those that he was `told`. */
export type NoteTable = Recorded & {
  matterId: string
  kind: 'note' | 'added' | 'told' | 'sorted' | 'closed' | 'reopened' | 'mistaken'
  onDay: Day
  words: string
}
