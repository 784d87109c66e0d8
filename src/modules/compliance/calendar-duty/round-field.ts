// The form field in which a person states which round (interval) of a recurring duty an act answers.
import type {Translate} from '#core'
import type {Day} from '#thai'
import {type Ctx, field, parseQueryParams, withQuery} from '#web'
import {optionalThaiDate} from '#web/fields'
import type {IntervalOccurrence} from './intervals.ts'

export type DutyRound = IntervalOccurrence & {dueOn: Day | null}

/**
 * The field that selects a round of a recurring duty. Forms must name it `roundCountsFrom`. Its value is the date from
 * which the chosen round counts.
 */
export const roundField = field.custom<Day | null>(
  {
    kind: 'select',
    label: 'calendarDuty.round.label',
    help: 'calendarDuty.round.help',
    blank: 'calendarDuty.round.oldest',
    optional: true,
  },
  optionalThaiDate(),
)

/** Returns the rounds that no act has answered yet. The unnamed gap before the office's records begin is excluded. */
const unansweredRounds = (rounds: readonly DutyRound[]) => rounds.filter(({act, name, dueOn}) => !act && name && dueOn)

/**
 * Offers the unanswered rounds, or hides the field if there is nothing to choose between.
 * @param stored the choice of an act that is being corrected, which stays available even if its round has shifted
 */
export function roundWidget(rounds: readonly DutyRound[], t: Translate, stored: Day | null = null) {
  const options = unansweredRounds(rounds).map(({key, countsFrom, dueOn}) => ({
    value: countsFrom,
    label: t('calendarDuty.round.option', {number: key, day: dueOn ?? ''}),
  }))
  if (stored && !options.some(({value}) => value === stored))
    options.push({value: stored, label: t('calendarDuty.round.stored', {day: stored})})
  return {roundCountsFrom: options.length > 1 ? {options} : null}
}

/** Returns the address that opens a form with the round of a result's occurrence selected. */
export const roundFormPath = (path: string, occurrence: string): string => withQuery(path, {round: occurrence})

/** Preselects the round that the query parameter `round` names, if that round is still unanswered. */
export function suggestLinkedRound(rounds: readonly DutyRound[], ctx: Ctx) {
  const {round} = parseQueryParams(ctx)
  return {roundCountsFrom: unansweredRounds(rounds).find(({key}) => key === round)?.countsFrom ?? null}
}
