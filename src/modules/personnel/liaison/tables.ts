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
type Comparison = Recorded & {
  system: string
  covers: string
  fileName: string
  people: number
  alike: number
  compared: string
}

/**
 * A difference between the personnel register (`ours`) and an export from a central HR system (`theirs`). `about` is a
 * field name, 'onlyHere' (the person is only in the register), 'onlyThere' (only in the export, with the row encrypted
 * in `personSealed`) or 'unread' (an unreadable row, with the problems in `theirs`).
 * An 'open' difference becomes 'corrected' if the export was right. Otherwise it becomes 'toKey', and then 'keyed' once
 * HR has typed the register's value into the other system.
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
