import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    comparison: Comparison
    difference: ComparisonDifference
    keyedLine: OrderLineDataEntryReceipt
    commissionLetter: CommissionLetter
  }
}

type Recorded = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

/**
 * A comparison of the register with one DPIS or SEIS export. `alike` is how many of its `people` show no difference,
 * and `compared` lists the compared fields.
 */
export type Comparison = Recorded & {
  system: string
  covers: string
  fileName: string
  people: number
  alike: number
  compared: string
}

/**
 * One difference between the personnel register (`ours`) and an export from a central HR system (`theirs`). `about` is
 * normally the name of the field that differs. It is 'onlyHere' if the person is missing from the export. It is
 * 'onlyThere' if the person is missing from the register, and `personSealed` then holds the encrypted row. It is
 * 'unread' for an unreadable row, whose errors are in `theirs`. `state` goes from 'open' to 'corrected' if the export
 * was right. If the register was right, it goes to 'toKey', and to 'keyed' once HR has updated the other system.
 */
export type ComparisonDifference = {
  id: string
  comparisonId: string
  place: number
  unitId: string
  officialId: string | null
  name: string
  about: string
  ours: string | null
  theirs: string | null
  personSealed: string | null
  state: 'unread' | 'open' | 'corrected' | 'toKey' | 'keyed'
  settledOn: Day | null
  settledByName: string | null
}

/**
 * Marks the order entry `id` as entered in DPIS or SEIS. `stale` is 1 if the entry was corrected or cancelled
 * afterwards.
 */
export type OrderLineDataEntryReceipt = {
  id: string
  orderId: string
  officialId: string
  stale: number
  keyedOn: Day
  keyedByName: string
}

export type CommissionLetter = Recorded & {
  number: string
  title: string
  datedOn: Day
  /** The due date for the answer, or null if the letter needs no answer. */
  dueOn: Day | null
  answeredOn: Day | null
  answerer: string | null
  answer: string | null
}
