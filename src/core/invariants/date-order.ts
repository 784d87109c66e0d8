import {type Day, daysBetween} from '#thai'
import type {Violation} from './invariant.ts'

export type DatedStep = {
  /** Empty if the step was not taken. */
  day: Day | null | undefined
  /** The message key of the step's name. */
  label: string
  /** The form fields that set the date. */
  fields: readonly string[]
  /** Tells apart steps that repeat. */
  id?: string
}

/**
 * Lists every pair of steps whose dates contradict the order of `steps`. Comparing only neighbours would make the
 * withdrawal of a step look like a new violation.
 */
export const listStepsOutOfOrder = (...steps: DatedStep[]): Violation[] =>
  steps.flatMap((later, at) =>
    steps.slice(0, at).flatMap((earlier) => {
      if (!earlier.day || !later.day || earlier.day <= later.day) return []
      const values = {earlier: earlier.label, earlierOn: earlier.day, later: later.label, laterOn: later.day}
      return {
        message: {key: 'invariant.stepsOutOfOrder', values},
        field: [...later.fields, ...earlier.fields],
        key: [earlier.label, earlier.id, later.label, later.id].join(),
        size: daysBetween(later.day, earlier.day),
      }
    }),
  )
