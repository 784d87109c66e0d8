import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    permissionManual: PermitManualTable
    permissionRequest: PermitRequestTable
    permissionDelay: PermitDelayTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string}

/** One edition of a citizens' manual. The text of an edition never changes. */
export type PermitManualTable = Recorded & {
  unitId: string
  /** The ID of the manual's first edition, or null if this is the first edition. */
  firstId: string | null
  edition: number
  state: 'current' | 'replaced' | 'withdrawn'
  title: string
  agency: string
  /** The procedure's steps and, in `papers`, the required documents, each as a JSON list. */
  steps: string
  papers: string
  days: number
  fee: number
  publishedOn: Day
  version: number
}

export type PermitRequestTable = Recorded & {
  unitId: string
  fiscalYear: number
  number: number
  manualId: string
  state: 'incomplete' | 'complete' | 'decided' | 'ended'
  applicant: string
  contactSealed: string
  receivedOn: Day
  /**
   * The required documents that were missing on receipt (`gaps`) and those still missing (`lacking`), as JSON lists.
   */
  gaps: string
  lacking: string
  supplyBy: Day | null
  completeOn: Day | null
  /**
   * The due date for deciding the application. It follows from the time limit in the public service manual for this
   * permit.
   */
  dueOn: Day | null
  decidedOn: Day | null
  decision: 'granted' | 'refused' | 'returned' | 'withdrawn' | 'mistaken' | null
  grounds: string | null
  toldOn: Day | null
  letter: string | null
  destroyedOn: Day | null
  version: number
}

export type PermitDelayTable = Recorded & {
  requestId: string
  explainedOn: Day
  /**
   * A delay must be explained to the applicant at regular intervals. This is the start date of the interval that this
   * letter covers, or null if the user chose none.
   */
  roundCountsFrom: Day | null
  why: string
  expectedOn: Day | null
  /** The number of the letter to the Public Sector Development Commission (ก.พ.ร.). */
  secondLetter: string | null
  /**
   * The date on which the letter was withdrawn as a mistake. The row remains because an archived document refers to its
   * ID.
   */
  withdrawnOn: Day | null
  letter: string | null
}
