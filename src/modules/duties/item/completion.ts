import type {Module, Reader} from '#core'
import type {Day} from '#thai'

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

declare module '#core' {
  interface Module {
    /** By the names that lists use in `doneBy`. */
    completions?: Record<string, Completion>
  }
}

export const completionsOf = (modules: readonly Module[]): [string, Completion][] =>
  modules.flatMap(({completions}) => Object.entries(completions ?? {}))
