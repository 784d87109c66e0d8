import type {Violation} from '#core'
import {type Day, daysBetween} from '#thai'

/** A dated step. `label` is the message key of its date, and `fields` are the form fields that can set that date. */
export type DatedStep = {day: Day | null | undefined; label: string; fields: readonly string[]; id?: string}

/**
 * Checks that steps are in the order of their dates. Steps without a date are left out. The message names both dates,
 * because either may be the wrong one.
 */
export function checkDateOrder(...steps: DatedStep[]): Violation[] {
  const dated = steps.filter((step): step is DatedStep & {day: Day} => Boolean(step.day))
  return dated.flatMap((later, at) => {
    const earlier = dated[at - 1]
    if (!earlier || earlier.day <= later.day) return []
    const values = {earlier: earlier.label, day: earlier.day, later: later.label, laterDay: later.day}
    return {
      message: {key: 'audit.problem.dateOrder', values},
      field: [...later.fields, ...earlier.fields],
      key: [earlier.id ?? earlier.label, later.id ?? later.label].join(' '),
      size: daysBetween(later.day, earlier.day),
    }
  })
}
