import type {Day} from '#thai'

declare module '#core' {
  interface Database {
    comparison: Comparison
    difference: Difference
    keyedLine: KeyedLine
    commissionLetter: Letter
  }
}

type Recorded = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

/** The register held against one export. `alike`: how many of its `people` show no difference. `compared`: a list. */
type Comparison = Recorded & {
  system: string
  covers: string
  fileName: string
  people: number
  alike: number
  compared: string
}

/**
 * `about` is a field, `onlyHere`, `onlyThere`, or `unread` with the row's problems in `theirs`. `personSealed` is the row
 * of somebody who is only there. States: `open`, `corrected` (theirs was right), `toKey` (ours is), then `keyed`.
 */
export type Difference = {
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

/** A line of an order, by its id, that was keyed there. `stale`: it was corrected or taken back since. */
export type KeyedLine = {
  id: string
  orderId: string
  officialId: string
  stale: number
  keyedOn: Day
  keyedByName: string
}

export type Letter = Recorded & {
  number: string
  title: string
  datedOn: Day
  /** Null for one that asks for no answer. */
  dueOn: Day | null
  answeredOn: Day | null
  answerer: string | null
  answer: string | null
}
