import type {Reader} from '../../platform/db/database.ts'
import type {Slice} from '../../platform/slice.ts'
import type {Day} from '../../platform/thai/day.ts'

/** A record that finishes the items of a yearly duty whose list names it in `doneBy`. */
export type Completion = {
  /** The subjects of the events that can change its day. */
  hears: readonly string[]
  /**
   * The day on which it was done, or null.
   * @param earlier the day found before, for a record whose own day moves each time it is written
   */
  dayOf(db: Reader, year: {unitId: string; fiscalYear: number}, earlier: Day | null): Promise<Day | null>
}

/** A slice with such records, by the names that lists use. */
export type CompletingSlice = Slice & {completions?: Record<string, Completion>}

export const completionsOf = (slices: readonly CompletingSlice[]): [string, Completion][] =>
  slices.flatMap(({completions}) => Object.entries(completions ?? {}))
