// The form field in which a user who records a repeating duty, such as a follow-up, chooses the round (interval) that
// it fulfils.
import type {Translate} from '#core'
import type {Day} from '#thai'
import {type Ctx, field, parseQueryParams, withQuery} from '#web'
import {optionalThaiDate} from '#web/fields'
import type {IntervalOccurrence} from './intervals.ts'

export type DutyOccurrenceWithDueDate = IntervalOccurrence & {dueOn: Day | null}

/**
 * The dropdown in which the user says which repetition (round) of a recurring duty an entry fulfils. Its value is that
 * round's start date. Forms must name the field `roundCountsFrom`.
 */
export const recurringDutyRoundField = field.custom<Day | null>(
  {
    kind: 'select',
    label: 'calendarDuty.round.label',
    help: 'calendarDuty.round.help',
    blank: 'calendarDuty.round.oldest',
    optional: true,
  },
  optionalThaiDate(),
)

/**
 * Returns the occurrences (rounds) of a recurring duty that have not been fulfilled yet. The input may also have an
 * entry for the time before the office's records begin, which is left out.
 */
const unansweredRounds = (rounds: readonly DutyOccurrenceWithDueDate[]) =>
  rounds.filter(({act, name, dueOn}) => !act && name && dueOn)

/**
 * A repeating duty is due once in each period (round). Builds the dropdown for choosing which outstanding round an
 * entry fulfils, or hides it if there are fewer than two options. A round that was settled as missed stays selectable,
 * because its act may have been done on paper.
 * @param stored when correcting an entry, the start date of the round chosen before. It stays selectable even if no
 * round starts on that date any more.
 */
export function buildUnfulfilledDutyRoundDropdown(
  rounds: readonly DutyOccurrenceWithDueDate[],
  t: Translate,
  stored: Day | null = null,
) {
  const options = unansweredRounds(rounds).map(({key, countsFrom, dueOn, hasLapsed}) => ({
    value: countsFrom,
    label: t(hasLapsed ? 'calendarDuty.round.missed' : 'calendarDuty.round.option', {number: key, day: dueOn ?? ''}),
  }))
  if (stored && !options.some(({value}) => value === stored))
    options.push({value: stored, label: t('calendarDuty.round.stored', {day: stored})})
  return {roundCountsFrom: options.length > 1 ? {options} : null}
}

/** Adds the number of a duty's round to a form's path, so that the form opens with that round selected. */
export const addDutyRoundToPath = (path: string, occurrence: string): string => withQuery(path, {round: occurrence})

/**
 * Preselects, in a form, the round (one occurrence of a recurring duty) named by the query parameter `round`. Selects
 * nothing if that round has already been answered.
 */
export function preselectDutyRoundFromQuery(rounds: readonly DutyOccurrenceWithDueDate[], ctx: Ctx) {
  const {round} = parseQueryParams(ctx)
  return {roundCountsFrom: unansweredRounds(rounds).find(({key}) => key === round)?.countsFrom ?? null}
}
