// The form field in which a user who records a repeating duty, such as a follow-up, chooses the round (interval) that
// it fulfils.
import type {Translate} from '#core'
import type {Day} from '#thai'
import {type Ctx, field, parseQueryParams, withQuery} from '#web'
import {optionalThaiDate} from '#web/fields'
import type {IntervalOccurrence} from './intervals.ts'

export type DutyOccurrenceWithDueDate = IntervalOccurrence & {dueOn: Day | null}

/**
 * The field that selects a round of a recurring duty. Forms must name it `roundCountsFrom`. Its value is the date from
 * which the chosen round counts.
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
 * Returns the rounds of a repeating duty that have not been fulfilled yet. The period before the office's records begin
 * is not a round, and is excluded.
 */
const unansweredRounds = (rounds: readonly DutyOccurrenceWithDueDate[]) =>
  rounds.filter(({act, name, dueOn}) => !act && name && dueOn)

/**
 * Builds the options for choosing an unfulfilled round of a repeating duty, or hides the field if there is no choice to
 * make.
 * @param stored when correcting an entry, the start date of the round chosen before. It stays selectable even if no
 * round starts on that date any more.
 */
export function buildUnfulfilledDutyRoundDropdown(
  rounds: readonly DutyOccurrenceWithDueDate[],
  t: Translate,
  stored: Day | null = null,
) {
  const options = unansweredRounds(rounds).map(({key, countsFrom, dueOn}) => ({
    value: countsFrom,
    label: t('calendarDuty.round.option', {number: key, day: dueOn ?? ''}),
  }))
  if (stored && !options.some(({value}) => value === stored))
    options.push({value: stored, label: t('calendarDuty.round.stored', {day: stored})})
  return {roundCountsFrom: options.length > 1 ? {options} : null}
}

/** Adds the number of a duty's round to a form's path, so that the form opens with that round selected. */
export const addDutyRoundToPath = (path: string, occurrence: string): string => withQuery(path, {round: occurrence})

/** Preselects the round that the query parameter `round` names, if that round is still unanswered. */
export function preselectDutyRoundFromQuery(rounds: readonly DutyOccurrenceWithDueDate[], ctx: Ctx) {
  const {round} = parseQueryParams(ctx)
  return {roundCountsFrom: unansweredRounds(rounds).find(({key}) => key === round)?.countsFrom ?? null}
}
