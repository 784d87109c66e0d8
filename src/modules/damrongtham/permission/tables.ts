import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    permissionManual: ManualTable
    permissionRequest: RequestTable
    permissionDelay: DelayTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

/** One edition of a public manual. Its words never change. */
export type ManualTable = Recorded & {
  unitId: string
  /** The first edition; null in that one. */
  firstId: string | null
  edition: number
  state: 'current' | 'replaced' | 'withdrawn'
  title: string
  agency: string
  /** Steps and papers are lists, as JSON. */
  steps: string
  papers: string
  days: number
  fee: number
  publishedOn: Day
  version: number
}

export type RequestTable = Recorded & {
  unitId: string
  fiscalYear: number
  number: number
  manualId: string
  state: 'incomplete' | 'complete' | 'decided' | 'ended'
  applicant: string
  contactSealed: string
  receivedOn: Day
  /** The manual's papers that were missing at the counter, and those of them that still are; as JSON. */
  gaps: string
  lacking: string
  supplyBy: Day | null
  completeOn: Day | null
  /** By the manual. */
  dueOn: Day | null
  decidedOn: Day | null
  decision: 'granted' | 'refused' | 'returned' | 'withdrawn' | 'mistaken' | null
  grounds: string | null
  toldOn: Day | null
  letter: string | null
  destroyedOn: Day | null
  version: number
}

export type DelayTable = Recorded & {
  requestId: string
  explainedOn: Day
  /** The date from which the round that the letter answers counts. Null if no round was chosen. */
  roundCountsFrom: Day | null
  why: string
  expectedOn: Day | null
  /** It was entered by mistake. The row stays for the paper that was issued under its id. */
  withdrawnOn: Day | null
  letter: string | null
}
