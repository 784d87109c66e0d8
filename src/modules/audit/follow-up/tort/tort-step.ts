// The fields of each type of tort step, and their validation.
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {buildFieldError} from '#web/fields'
import type {TortStepKind, TortStepTable} from './tables.ts'
import {calculateTortAmounts, type TortStepSummary} from './tort.ts'

export const tortOutcomes = ['liable', 'not-liable'] as const

export type TortStepField = 'letter' | 'occurredOn' | 'outcome' | 'amount' | 'persons' | 'nextDueOn' | 'words'
export type TortStepInput = Pick<TortStepTable, 'onDay' | TortStepField>

/** The fields of each type of step, besides its date and files. True means required, and false means optional. */
export const tortFieldsByStepKind: Record<TortStepKind, Partial<Record<TortStepField, boolean>>> = {
  reported: {letter: true, amount: true, occurredOn: false, nextDueOn: false, words: false},
  committee: {letter: true, nextDueOn: false, words: false},
  inquiry: {letter: true, persons: false, nextDueOn: false, words: false},
  ruling: {letter: true, outcome: true, amount: false, persons: false, nextDueOn: false, words: false},
  sent: {letter: true, nextDueOn: false, words: false},
  exempt: {letter: false, nextDueOn: false, words: true},
  opinion: {letter: true, outcome: true, amount: false, persons: false, nextDueOn: false, words: false},
  order: {letter: true, amount: true, persons: true, nextDueOn: false, words: false},
  'no-liability': {letter: true, words: false},
  payment: {letter: true, amount: true, persons: false, nextDueOn: false, words: false},
  closed: {letter: false, words: true},
}

/** The active (not withdrawn) steps before and after the step being validated. */
type SurroundingSteps = {before: readonly TortStepSummary[]; later: readonly TortStepSummary[]; today: Day}

export function splitTortStepsBeforeAndAfter(
  taken: readonly TortStepSummary[],
  step: TortStepSummary,
  today: Day,
): SurroundingSteps {
  const at = taken.indexOf(step)
  return {before: taken.slice(0, at), later: taken.slice(at + 1), today}
}

type TortStepValues = Partial<TortStepInput>

export const validateTortStep = (kind: TortStepKind, input: TortStepValues, around: SurroundingSteps): Problem[] => [
  ...validateStepDates(kind, input, around),
  ...validateStepAmount(kind, input, around),
]

const problemIf = (holds: unknown, field: string, key: string, values?: Record<string, string | number>): Problem[] =>
  holds ? [buildFieldError(field, `tort.problem.${key}`, values)] : []

/**
 * Validates a step's dates. Steps must be in date order, except that a payment may fall anywhere between the damage
 * report and the closing of the case.
 */
function validateStepDates(
  kind: TortStepKind,
  {onDay, occurredOn, nextDueOn}: TortStepValues,
  {before, later, today}: SurroundingSteps,
): Problem[] {
  if (onDay === undefined) return []
  const bound = ({kind: other}: TortStepSummary) =>
    [kind, other].some((each) => each === 'reported' || each === 'closed') || ![kind, other].includes('payment')
  const days = (steps: readonly TortStepSummary[]) =>
    steps
      .filter(bound)
      .map((step) => step.onDay)
      .sort()
  const earliest = days(before).at(-1) ?? onDay
  const latest = days(later).at(0) ?? onDay
  return [
    ...(onDay > today ? [buildFieldError('onDay', 'audit.problem.notYet')] : []),
    ...problemIf(onDay < earliest, 'onDay', 'beforeStep', {day: earliest}),
    ...problemIf(onDay > latest, 'onDay', 'afterStep', {day: latest}),
    ...problemIf(occurredOn && occurredOn > onDay, 'occurredOn', 'occurredLater'),
    ...problemIf(nextDueOn && nextDueOn < onDay, 'nextDueOn', 'dueEarlier'),
  ]
}

function validateStepAmount(
  kind: TortStepKind,
  {outcome, amount, persons}: TortStepValues,
  {before, later}: SurroundingSteps,
): Problem[] {
  // A later ruling can change the amount owed. A payment is therefore checked against the greater of the amount owed
  // when it was made and the amount owed now, less what has already been paid.
  const then = calculateTortAmounts({damage: null}, before)
  const now = calculateTortAmounts({damage: null}, [...before, ...later])
  const maxPayment = Math.max(0, Math.max(then.amount, now.amount) - now.recovered)
  return [
    ...problemIf(kind === 'payment' && amount && amount > maxPayment, 'amount', 'paidMore', {amount: maxPayment}),
    ...problemIf(outcome === 'liable' && amount === null, 'amount', 'amountNeeded'),
    ...problemIf(outcome === 'liable' && persons === null, 'persons', 'personsNeeded'),
    ...problemIf(outcome === 'not-liable' && amount, 'amount', 'nobodyLiable'),
  ]
}
