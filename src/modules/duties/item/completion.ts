import type {Module, Reader} from '#core'
import type {Day} from '#thai'

/**
 * A rule that marks a duty item as done automatically when another record exists. A checklist item refers to it by name
 * in `doneBy`.
 */
export type AutoCompletionRule = {
  /**
   * The record types to watch. An event on a record of one of these types causes the completion date to be
   * recalculated.
   */
  hears: readonly string[]
  /**
   * Returns the date on which the checklist item's work was completed, or null if it is not complete.
   * @param earlier the completion date found last time. Use it if the record's own date changes on every save.
   */
  dayOf(db: Reader, year: {unitId: string; fiscalYear: number}, earlier: Day | null): Promise<Day | null>
}

declare module '#core' {
  interface Module {
    /**
     * The module's rules for marking checklist items as done automatically, keyed by the names that checklists use in
     * `doneBy`.
     */
    completions?: Record<string, AutoCompletionRule>
  }
}

export const listAutoCompletionRules = (modules: readonly Module[]): [string, AutoCompletionRule][] =>
  modules.flatMap(({completions}) => Object.entries(completions ?? {}))
